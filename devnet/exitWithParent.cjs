/* global process, setInterval */

// A child process loads this file so that it ends even if its parent is killed, in which case `endWithParent` cannot
// run. Windows needs no help, because it ends a Node.js process's children together with it.

const POLL_MS = 500;
const parent = process.ppid;

setInterval(() => {
  if (process.ppid !== parent) process.kill(process.pid, "SIGKILL");
}, POLL_MS).unref();
