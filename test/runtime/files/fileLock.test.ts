import { join } from "node:path";
import { expect } from "chai";
import { FileLock } from "../../../runtime/files/fileLock";
import { temporaryFolder } from "../../support/temporaryFolder";

class Locked extends Error {}

const newPath = (): string => join(temporaryFolder("lock-"), "lock.sqlite");
const take = (path: string): FileLock => FileLock.take(path, () => new Locked());

describe("FileLock", () => {
  it("throws the caller's error until the lock is released", () => {
    const path = newPath();
    const lock = take(path);
    expect(() => take(path)).to.throw(Locked);
    lock.release();
    take(path).release();
  });

  it("leaves the next holder's lock in place if it is released twice", () => {
    const path = newPath();
    const first = take(path);
    first.release();
    const second = take(path);
    first.release();
    expect(() => take(path)).to.throw(Locked);
    second.release();
  });
});
