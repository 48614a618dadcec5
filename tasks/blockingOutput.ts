// Hardhat ends with `process.exit`, which drops the output that a pipe's reader has not taken yet. Blocking writes leave
// none. A file has no handle, and needs none, because it is always written synchronously.

interface Output {
  readonly _handle?: { readonly setBlocking?: (isBlocking: boolean) => void };
}

for (const output of [process.stdout, process.stderr]) (output as Output)._handle?.setBlocking?.(true);
export {};
