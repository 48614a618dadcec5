import { createCompiledKzg, createJavaScriptKzg, type BlobKzg } from "../../../relayer/layer2/kzg/kzg";

let compiled: BlobKzg | undefined;

/** Returns the native KZG library, if it is installed. Loading its trusted setup takes seconds, so that is done once. */
export function sharedCompiledKzg(): BlobKzg | undefined {
  compiled ??= createCompiledKzg();
  return compiled;
}

/** Returns the same implementation as `createKzg`, without loading the native library's trusted setup again. */
export const sharedKzg = (): BlobKzg => sharedCompiledKzg() ?? createJavaScriptKzg();
