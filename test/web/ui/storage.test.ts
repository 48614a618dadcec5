import { expect } from "chai";
import type { TextStore } from "../../../web/src/chain/journal";
import { ensureStorage, isStorageBlocked } from "../../../web/src/ui/storage";

const NAMES = ["localStorage", "sessionStorage"] as const;

describe("Web app: ensureStorage", () => {
  const originals = NAMES.map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);
  const deny = (): never => {
    throw new DOMException("denied", "SecurityError");
  };
  afterEach(() => {
    for (const [name, original] of originals) {
      if (original === undefined) Reflect.deleteProperty(globalThis, name);
      else Object.defineProperty(globalThis, name, original);
    }
  });

  const faults: Readonly<Record<string, () => unknown>> = {
    "throws when it is read": deny,
    "is null": () => null,
    "throws on every write": () => ({ getItem: () => null, setItem: deny }),
  };
  for (const [fault, get] of Object.entries(faults)) {
    it(`falls back to in-memory storage if the browser's storage ${fault}`, () => {
      for (const name of NAMES) Object.defineProperty(globalThis, name, { get, configurable: true });
      ensureStorage();
      const [local, session] = NAMES.map((name): TextStore => Reflect.get(globalThis, name));
      local?.setItem("theme", "dark");
      expect([local?.getItem("theme"), session?.getItem("theme")]).to.deep.equal(["dark", null]);
      expect(isStorageBlocked()).to.equal(true);
    });
  }
});
