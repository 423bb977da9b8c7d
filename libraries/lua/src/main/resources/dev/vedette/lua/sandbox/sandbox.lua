-- Builds the environment that scripts see: read-only global tables, and wrappers for the standard functions that must
-- differ from plain Lua 5.1. Runs once per state, before any script.
--
-- Arguments: the state's stop flag, the helper functions written in Java, and the globals for loading a function
-- library (nil for EVAL). Returns the read-only globals, the writable table behind them, and a function that switches
-- between those globals and the ones for loading.
--
-- Rules for this file:
-- * Never use Lua's own pcall or xpcall. An error raised by Java must end its thread (see package
--   dev.vedette.lua), so the replacements run their function in a coroutine.
-- * A vararg function must receive all of its named parameters, or all but one (CVE-2014-5461, see LuaCompiler).

local stopping, helpers, loading = ...

local error, getmetatable, next, pairs, rawget, rawset, select, setmetatable, type =
  error, getmetatable, next, pairs, rawget, rawset, select, setmetatable, type
local collectgarbage, load, loadstring = collectgarbage, load, loadstring
local match, sub = string.match, string.sub
local getinfo = debug.getinfo
local concat, foreachi, insert, remove, sort = table.concat, table.foreachi, table.insert, table.remove, table.sort
local create, resume, running, status =
  coroutine.create, coroutine.resume, coroutine.running, coroutine.status
local check_limits, check_range, gsub_next, gsub_string =
  helpers.check_limits, helpers.check_range, helpers.gsub_next, helpers.gsub_string

local variables = _G

-- ---------------------------------------------------------------- read-only tables

local READONLY = 'Attempt to modify a readonly table'

-- Scripts see a read-only table through an empty proxy. These map a proxy to its table and back.
local target_of = {}
local proxy_of = {}

local function refuse()
  error(READONLY, 2)
end

local function protect(original)
  local proxy = proxy_of[original]
  if proxy then
    return proxy
  end
  proxy = {}
  proxy_of[original] = proxy
  target_of[proxy] = original
  for key, value in next, original do
    if type(value) == 'table' and not target_of[value] then
      rawset(original, key, protect(value))
    end
  end
  local meta = getmetatable(original)
  if meta then
    protect(meta)
  end
  return setmetatable(proxy, { __index = original, __newindex = refuse })
end

local function unknown_variable(_, name)
  local kind = type(name)
  if kind ~= 'string' and kind ~= 'number' then
    error('Second argument to luaProtectedTableError must be a string or number', 2)
  end
  error("Script attempted to access nonexistent global variable '" .. name .. "'", 2)
end

-- The wrappers call the originals by their own names and avoid tail calls, so that argument errors name the right
-- function. The location in such an error is later rewritten to the script's (see relocate, and Sandbox.java).

local function visible_next(t, key)
  local k, value = next(target_of[t] or t, key)
  return k, value
end

variables.next = visible_next

function variables.pairs(t)
  if target_of[t] then
    return visible_next, t, nil
  end
  local iterator, state, start = pairs(t)
  return iterator, state, start
end

function variables.rawget(t, key)
  local value = rawget(target_of[t] or t, key)
  return value
end

function variables.rawset(t, key, value)
  if target_of[t] then
    error(READONLY, 0)
  end
  rawset(t, key, value)
  return t
end

function variables.getmetatable(value)
  if value ~= nil and target_of[value] then
    return proxy_of[getmetatable(target_of[value])]
  end
  local meta = getmetatable(value)
  return meta and proxy_of[meta] or meta
end

function variables.setmetatable(t, meta)
  if target_of[t] then
    error(READONLY, 0)
  end
  setmetatable(t, target_of[meta] or meta)
  return t
end

-- ---------------------------------------------------------------- tables

function table.insert(t, ...)
  if target_of[t] then
    error(READONLY, 0)
  end
  if select('#', ...) == 2 then
    check_range(t, (...))
  end
  insert(t, ...)
end

local function all(...)
  return ...
end

function table.remove(...)
  local t, position = ...
  if position ~= nil then
    check_range(t, position)
  end
  return all(remove(...))
end

function table.foreachi(...)
  check_range((...), 1)
  return all(foreachi(...))
end

-- Sorting can take quadratic time. A comparison written in Lua keeps a large sort interruptible.
local MAX_UNINTERRUPTED_SORT = 1000

local function less(a, b)
  return a < b
end

function table.sort(...)
  local t, before = ...
  if type(t) ~= 'table' or #t <= MAX_UNINTERRUPTED_SORT then
    sort(...)
    return
  end
  check_range(t, 1)
  if before == nil then
    sort(t, less)
  elseif type(before) == 'function' and getinfo(before, 'S').what == 'C' then
    sort(t, function(a, b) return (before(a, b)) end)
  else
    sort(t, before)
  end
end

-- ---------------------------------------------------------------- garbage collector

-- All clients share the state, so a script must not stop or tune its collector. These are the defaults it reads back.
local GC_SETTINGS = { stop = 0, restart = 0, setpause = 200, setstepmul = 200 }

function variables.collectgarbage(...)
  check_limits()
  return GC_SETTINGS[(...) or 'collect'] or all(collectgarbage(...))
end

-- ---------------------------------------------------------------- strings

local function replacement_for(replacement, start, stop, offset, ...)
  if not start then
    return nil
  elseif type(replacement) == 'table' then
    return start, stop, offset, (replacement[(...)])
  end
  return start, stop, offset, (replacement(...))
end

-- Java functions cannot call back into a script, so the loop for a function or table replacement is here.
local function gsub_callback(s, pattern, replacement, max)
  local pieces, size, count, copied, from = {}, 0, 0, 0, 0
  while true do
    local start, stop, offset, value =
      replacement_for(replacement, gsub_next(s, pattern, from, max, count, replacement))
    if not start then
      break
    end
    if value then
      if type(value) ~= 'string' and type(value) ~= 'number' then
        error('invalid replacement value (a ' .. type(value) .. ')')
      end
      pieces[size + 1], pieces[size + 2] = sub(s, copied + 1, start), value
      size, copied = size + 2, stop
    end
    count, from = count + 1, offset
  end
  pieces[size + 1] = sub(s, copied + 1)
  return concat(pieces), count
end

local ONCE = { true }

function string.gsub(...)
  local s, pattern, replacement, max = ...
  if type(replacement) ~= 'function' and type(replacement) ~= 'table' then
    return all(gsub_string(...))
  end
  local result, count
  -- Passing through a C function forbids yields and limits recursion, as the original gsub does.
  foreachi(ONCE, function()
    result, count = gsub_callback(s, pattern, replacement, max)
  end)
  return result, count
end

-- ---------------------------------------------------------------- coroutines and errors

local YIELD_ERROR = 'attempt to yield across metamethod/C-call boundary'
local RESUMES_PER_CHECK = 16
local MAX_LEVELS_SEARCHED = 100

-- Maps each coroutine that pcall created to the thread that the script believes it is on.
local caller = setmetatable({}, { __mode = 'k' })

local function returned(...)
  if stopping[1] then
    error('stopped', 0)
  end
  return ...
end

-- Each coroutine has its own instruction counter, so a tree of short-lived coroutines would never reach the hook.
local resumes = 0

local function continue(co, ...)
  resumes = resumes + 1
  if resumes >= RESUMES_PER_CHECK then
    resumes = 0
    check_limits()
  end
  return returned(resume(co, ...))
end

local function call(f, ...)
  return f(...)
end

-- Returns the source and line of the innermost script frame of a failed coroutine, as a message prefix.
local function relocate(co)
  for level = 0, MAX_LEVELS_SEARCHED do
    local frame = getinfo(co, level, 'Sl')
    if not frame then
      break
    elseif frame.what ~= 'C' and frame.what ~= 'tail' and frame.source ~= '@sandbox' then
      return frame.short_src .. ':' .. frame.currentline .. ': '
    end
  end
  return ''
end

local function failed(co, failure)
  local message = type(failure) == 'string' and sub(failure, 1, 8) == 'sandbox:' and match(failure, '^sandbox:%d+: (.*)')
  if message then
    failure = relocate(co) .. message
  end
  return false, failure
end

local function caught(co, ok, ...)
  if not ok then
    return failed(co, ...)
  elseif status(co) == 'suspended' then
    return false, YIELD_ERROR
  end
  return ok, ...
end

local function protected_call(f, ...)
  if type(f) ~= 'function' then
    local meta = getmetatable(f)
    if type(meta) ~= 'table' or rawget(meta, '__call') == nil then
      return false, 'attempt to call a ' .. type(f) .. ' value'
    end
  end
  local co = create(call)
  local here = running()
  caller[co] = caller[here] or here
  return caught(co, continue(co, f, ...))
end

-- Like Redis, pcall returns the err field of an error table, for scripts written before Redis 7.
local function plain(ok, ...)
  if not ok then
    local failure = ...
    if type(failure) == 'table' then
      local text = failure.err
      if type(text) == 'string' or type(text) == 'number' then
        return false, text
      end
    end
  end
  return ok, ...
end

function variables.pcall(...)
  if select('#', ...) == 0 then
    return false, 'attempt to call a boolean value'
  end
  return plain(protected_call(...))
end

local function handled(handler, ok, ...)
  if ok then
    return ok, ...
  end
  return false, select(2, protected_call(handler, ...))
end

function variables.xpcall(f, handler)
  return handled(handler, protected_call(f))
end

-- Stops early at bytecode or oversized source, which loadstring then refuses.
local function read_source(reader)
  local pieces, count, bytes = {}, 0, 0
  repeat
    local piece = reader()
    if piece == nil or piece == '' then
      break
    elseif type(piece) ~= 'string' and type(piece) ~= 'number' then
      error('reader function must return a string', 0)
    end
    piece = piece .. ''
    count, bytes = count + 1, bytes + #piece
    pieces[count] = piece
  until bytes > helpers.max_source_bytes or count == 1 and sub(piece, 1, 1) == '\27'
  return concat(pieces)
end

-- Reads the whole source first, so that no script code runs while the parser is active.
function variables.load(reader, name)
  if type(reader) ~= 'function' then
    load(reader)
  end
  local ok, source = protected_call(read_source, reader)
  if not ok then
    return nil, source
  end
  return all(loadstring(source, name or '=(load)'))
end

local function resumed(co, ok, ...)
  if not ok then
    return failed(co, ...)
  end
  return ok, ...
end

function coroutine.resume(co, ...)
  if type(co) ~= 'thread' then
    resume(co)
  end
  return resumed(co, continue(co, ...))
end

local function unwrapped(ok, ...)
  if ok then
    return ...
  end
  local failure = ...
  error(failure, 3)
end

-- Coroutines created by scripts. The thread that runs a script is a coroutine too, but must stay hidden.
local own = setmetatable({}, { __mode = 'k' })

local function created(name, f)
  if type(f) ~= 'function' then
    error("bad argument #1 to '" .. name .. "' (Lua function expected)", 3)
  end
  local co = create(f)
  own[co] = true
  return co
end

function coroutine.create(f)
  local co = created('create', f)
  return co
end

function coroutine.wrap(f)
  local co = created('wrap', f)
  return function(...)
    return unwrapped(resumed(co, continue(co, ...)))
  end
end

function coroutine.running()
  local co = running()
  co = caller[co] or co
  return own[co] and co or nil
end

-- ---------------------------------------------------------------- global variables

for _, name in next, { 'dofile', 'loadfile', 'print', 'newproxy', 'getfenv', 'setfenv', 'debug', 'module', 'require' } do
  variables[name] = nil
end

setmetatable(variables, { __index = unknown_variable })
protect(getmetatable(''))
protect(helpers.array_metatable)
local globals = protect(variables)
rawset(variables, '_G', globals)

local switch
if loading then
  setmetatable(loading, { __index = unknown_variable })
  setmetatable(loading.redis, { __index = unknown_variable })
  local meta = getmetatable(globals)
  loading = protect(loading)
  function switch(on)
    rawset(meta, '__index', on and target_of[loading] or variables)
  end
end

return globals, variables, switch
