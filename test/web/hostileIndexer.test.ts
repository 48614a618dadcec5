import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { id, toBeHex } from "ethers";
import { FILES } from "../../protocol/abi/files";
import type { Fetch } from "../../sdk/transport/fetch";
import { eventsOf } from "../../web/src/chain/events";
import type { UserFacingError } from "../../web/src/ui/userFacingError";
import { likenessOf } from "../../web/src/features/people/names/names";
import { Site } from "../../web/src/chain/site";
import { spend } from "../../web/src/chain/spend";
import type { ConnectedAccount } from "../../web/src/chain/transact";
import { requireSubject } from "../../web/src/features/world/complaints/subject";
import {
  findByFile,
  forkWarning,
  noConsentText,
  readAttestation,
  type AttestationDetails,
} from "../../web/src/features/eas/attestations";
import { parcelOn } from "../../web/src/features/world/contracts";
import { deployForWebApp, accountScene } from "../support/scenes/accountScene";
import { easScene, type EasScene } from "../support/scenes/easScene";

const many = (bytes: number): string[] => Array.from({ length: 300 }, (_, count) => toBeHex(count + 1, bytes));

describe("Web app: malicious or unavailable indexer", () => {
  let home: Awaited<ReturnType<typeof deployForWebApp>>;
  let records: EasScene;
  let site: Site;
  let user: ConnectedAccount;
  /** The index's answer to everything; undefined: none. */
  let told: object | undefined;
  let calls: number;

  before(async () => {
    home = await loadFixture(deployForWebApp);
    records = await easScene(home);
    const scene = accountScene({ ...home, deploymentFile: records.deploymentFile });
    const { server, network } = scene.site;
    const fetcher: Fetch = async (url, init) =>
      url.includes("/api/") ? Response.json(told ?? {}, { status: told ? 200 : 502 }) : server.fetcher(url, init);
    site = new Site({ ...server, fetcher }, network, { ...scene.site, tokens: [] });
    user = { ...scene.user, site };
    scene.script.chain = (method) => void (method === "eth_call" && calls++);
  });
  beforeEach(() => {
    told = undefined;
    calls = 0;
  });

  it("processes no more attestations or events than it requested, even if the indexer returns more", async () => {
    told = { rows: many(32).map((uid) => ({ uid })), withheld: many(32).reverse() };
    await findByFile(site, id("file"));
    expect(calls).to.equal(10);

    told = { rows: many(20).map((account) => ({ args: { account } })) };
    expect((await eventsOf(site, user.address, undefined, 1)).rows).to.have.length(100);
  });

  it("verifies an attestation's hash, attester, certification and consent on chain instead of trusting the indexer", async () => {
    const { farm, stranger, write } = records;
    const document = id("file");
    const uids = [
      await write(farm, { kind: "notice", text: "Another file", document: id("other") }),
      await write(stranger, { kind: "credit", subject: farm, document }),
      id("never written"),
    ];
    told = { rows: uids.map((uid) => ({ uid, kind: "notice", document, writer: farm, isCertified: true })) };
    const { matches, marks } = await findByFile(site, document);
    expect(matches.map((each) => [each.attestation.writer, each.isWithheld])).to.deep.equal([[stranger, true]]);
    expect(marks.certified).to.deep.equal([]);
  });

  it("distinguishes a missing consent to an attestation from a failed indexer lookup, and accepts a consent given by its ID", async () => {
    const { farm, shop, write } = records;
    const document = id("credit");
    const uid = await write(farm, { kind: "credit", subject: shop, document });
    const consent = await write(shop, { kind: "consent", refersTo: uid, document });
    for (told of [
      undefined,
      {},
      { rows: [{ uid: "no id" }] },
      { rows: [], isSyncing: true },
      { rows: [], next: "1" },
    ]) {
      const { isWithheld, listing } = (await readAttestation(site, uid)) as AttestationDetails;
      expect(isWithheld).to.equal(true);
      expect(noConsentText(listing)).not.to.equal(noConsentText("whole"));
    }
    told = { rows: [] };
    expect(await readAttestation(site, uid)).to.include({ isWithheld: true, listing: "whole" });
    expect(await readAttestation(site, consent)).to.include({ isWithheld: false, listing: "behind" });
  });

  it("shows a warning if it cannot check for a look-alike name or a conflicting product trace", async () => {
    const warns = async () =>
      [await likenessOf(site, "ada.cos"), await forkWarning(user, { kind: "trace", lot: "tea" })].map(Boolean);
    expect(await warns()).to.deep.equal([true, true]);
    told = { name: "ada.cos", rows: [] };
    expect(await warns()).to.deep.equal([false, false]);
  });

  it("fails with SUBJECT_MISMATCH if a complaint's displayed subject differs from the one on chain", async () => {
    const files = site.contract("Files", FILES);
    const parcel = { x: 0, y: 0 };
    const land = toBeHex((await parcelOn(site, parcel)).id, 32);
    const file = id("file");
    const fee = { label: "Complain", token: site.cos, amount: await files.read("COMPLAINT_FEE") };
    for (const subject of [land, file]) await spend(user, { ...fee, call: files.call("complain", [subject, "Theft"]) });
    const outcomes = [
      { id: 1, subject: land, parcel },
      { id: 2, subject: file },
      { id: 1, subject: file },
      { id: 2, subject: file, parcel },
    ].map((shown) => requireSubject(site, shown).catch(({ code }: UserFacingError) => code));
    expect(await Promise.all(outcomes)).to.deep.equal([undefined, undefined, "SUBJECT_MISMATCH", "SUBJECT_MISMATCH"]);
  });
});
