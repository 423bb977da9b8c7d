// The page's address: #view/part/part?query.

function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part; // A broken escape names nothing, and the view says so.
  }
}

export function route() {
  const [where, ...query] = location.hash.slice(1).split('?');
  const [view, ...path] = where.split('/').map(decode);
  return {view: view || 'overview', path, query: new URLSearchParams(query.join('?'))};
}

export const href = (...parts) => `#${parts.filter(part => part !== undefined).map(encodeURIComponent).join('/')}`;

export function go(...parts) {
  location.hash = href(...parts);
}
