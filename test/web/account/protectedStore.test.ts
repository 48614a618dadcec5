import { expect } from "chai";
import type { KeyStore } from "../../../sdk/site/playerAccount";
import { codeOf } from "../../support/failures";
import { BrowserProfile } from "../../support/web/browserProfile";

const PLACE = ["cos-gamenet", "secrets"] as const;

describe("Web app: ProtectedStore", () => {
  let profile: BrowserProfile;

  function openStore(globals = {}): KeyStore {
    return new (profile.open<{ ProtectedStore: new () => KeyStore }>(
      ["account/protectedStore"],
      globals,
    ).ProtectedStore)();
  }

  beforeEach(async () => {
    profile = new BrowserProfile();
    await openStore().put("moves", "secret");
  });

  it("keeps a copy of a value that it cannot decrypt when it replaces it, until the name is removed", async () => {
    const { moves } = await profile.read(...PLACE);
    const otherKey = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);
    await profile.write(...PLACE, { "wrapping-key": otherKey });
    const store = openStore();
    expect(await openStore().get("moves")).to.equal(undefined);
    await store.put("moves", "first");
    await store.put("moves", "second");
    expect(await store.get("moves")).to.equal("second");
    expect((await profile.read(...PLACE))["unreadable:moves"]).to.deep.equal([moves]);
    await store.remove("moves");
    expect(await profile.read(...PLACE)).to.have.all.keys("wrapping-key");
  });

  it("rejects, instead of reporting a missing value, if the encryption key is unavailable for a moment", async () => {
    await profile.write(...PLACE, { "wrapping-key": undefined });
    const subtle = { generateKey: () => Promise.reject(Object.assign(new Error("busy"), { code: "BUSY" })) };
    expect(await codeOf(openStore({ crypto: { subtle } }).get("moves"))).to.equal("BUSY");
  });

  it("throws DATA_TOO_NEW for a value that states a newer version", async () => {
    await profile.write(...PLACE, { moves: { version: 2, box: "…" } });
    expect(await codeOf(openStore().get("moves"))).to.equal("DATA_TOO_NEW");
  });
});
