// Hooks that ask the console. An answer is only ever shown for the question that it belongs to.
import {post} from '../api.js';

const {useEffect, useMemo, useRef, useState} = window.preactHooks;

/** Replies that end once a failover or a slot migration has reached the node. */
const TRANSIENT = /\b(MOVED|ASK|TRYAGAIN|CLUSTERDOWN|NOREPLICAS|MASTERDOWN|LOADING) /;
const RETRIES_MAX = 6;
const RETRY_MILLIS = 500;

/** Posts a request that changes nothing, and repeats it after a transient error. */
async function read(path, request, signal) {
  for (let retries = 0; ; retries++) {
    try {
      return await post(path, request, signal);
    } catch (error) {
      if (retries === RETRIES_MAX || !TRANSIENT.test(error.message)) throw error;
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
  }
}

/** Asks when the request changes, and again on reload(). Requests are POSTs, since a key can be too long for a URL. */
export function useAnswer(path, request) {
  const question = JSON.stringify([path, request]);
  const [result, setResult] = useState({});
  const [round, setRound] = useState(0);
  useEffect(() => {
    const abort = new AbortController();
    read(path, request, abort.signal).then(answer => ({answer}), error => ({error}))
      .then(outcome => abort.signal.aborted || setResult({question, ...outcome}));
    return () => abort.abort();
  }, [question, round]);
  return {...(result.question === question && result), reload: () => setRound(n => n + 1)};
}

/** Something that the user starts. run(work) gives work a signal that stop(), or leaving the page, aborts. */
export function useAction() {
  const [status, setStatus] = useState({});
  const running = useRef();
  const stop = () => running.current?.abort();
  useEffect(() => stop, []);
  async function run(work) {
    if (running.current) return;
    running.current = new AbortController();
    setStatus({busy: true});
    try {
      setStatus({answer: await work(running.current.signal)});
    } catch (error) {
      setStatus(error.name === 'AbortError' ? {} : {error});
    }
    running.current = undefined;
  }
  return {...status, run, stop};
}

/** A scan stops by itself after this long, so that a forgotten tab is no load on a node. */
const SCAN_MILLIS = 20000;

/**
 * Follows the cursor of each request in turn. start() makes the result; add(result, step, request) folds a step into it
 * and returns true to pause.
 */
export function useScan(path, requests, start, add) {
  const [, redraw] = useState();
  const [round, setRound] = useState(0);
  const scan = useMemo(() => ({result: start(), left: [...requests], cursor: '', busy: true}), [JSON.stringify(requests), round]);
  async function resume() {
    const until = Date.now() + SCAN_MILLIS;
    Object.assign(scan, {busy: true, paused: false, error: undefined});
    try {
      while (scan.left.length > 0 && !scan.paused && Date.now() < until) {
        redraw({});
        const step = await read(path, {...scan.left[0], cursor: scan.cursor});
        if (add(scan.result, step, scan.left[0])) scan.paused = true;
        scan.cursor = step.next;
        if (!step.next) scan.left.shift();
      }
    } catch (error) {
      scan.error = error;
    }
    scan.busy = false;
    redraw({});
  }
  const pause = () => {
    scan.paused = true;
  };
  useEffect(() => {
    resume();
    return pause;
  }, [scan]);
  return {...scan, complete: scan.left.length === 0, pause, resume, restart: () => setRound(n => n + 1)};
}
