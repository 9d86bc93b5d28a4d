/**
 * The frame in which a browser's sandbox starts its workers. It is sandboxed, so it has no origin and with that no
 * storage, and its policy allows no request. Its worker inherits both.
 */

/** It starts the script that it is sent, and passes the port on. */
export const FRAME_SCRIPT =
  'onmessage=({data,ports})=>{const worker=new Worker(URL.createObjectURL(new Blob([data],{type:"text/javascript"})));worker.onerror=({message})=>parent.postMessage(String(message),"*");worker.postMessage(0,ports)}';

/** The frame also inherits the page's policy, whose `script-src` must have these. A test checks the hash. */
export const SANDBOX_SCRIPT_SOURCES = "'sha256-Q7bJiIlkHGXEzlyOyxM0Xufvv9aaqoEp++MWUGy7i3A=' 'wasm-unsafe-eval'";

const POLICY = `default-src 'none'; script-src ${SANDBOX_SCRIPT_SOURCES}; worker-src blob:`;

export const FRAME_HTML = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${FRAME_SCRIPT}</script>`;
