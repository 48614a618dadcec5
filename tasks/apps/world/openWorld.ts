import { readFile, stat } from "node:fs/promises";
import type { ContractTypes } from "../../../deploy/contracts";
import { openDeployment } from "../../openDeployment";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";

export async function openWorld(
  session: Session,
): Promise<{ readonly world: ContractTypes["World"]; readonly files: ContractTypes["Files"]; readonly cos: string }> {
  const { world, files, token } = await openDeployment(session);
  if (world === undefined || files === undefined || token === undefined) {
    throw missingApplication(session, "world");
  }
  return { world, files, cos: await token.cos.getAddress() };
}

/** Reads a file of 1 to `max` bytes. */
export async function readBytes(key: string, path: string, max: number): Promise<Uint8Array> {
  const reject = (why: string): never => {
    throw new TaskError(`The --${key} file ${path} ${why}.`);
  };
  const unreadable = (): never => reject("cannot be read");
  const { size } = await stat(path).catch(unreadable);
  if (size === 0 || size > max) reject(`has ${size} bytes, but its size must be from 1 to ${max} bytes`);
  return readFile(path).catch(unreadable);
}

/** Prints how to upload a file to a file server once the chain refers to it. */
export function sayUpload({ say }: Session, path: string, cid: string): void {
  say(`  once the block is final, upload the file to a file server: curl -T ${path} <host>/files/${cid}`);
}
