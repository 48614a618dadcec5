import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, id, solidityPackedKeccak256 } from "ethers";
import { ethers } from "hardhat";
import type { IndexedEvent, Page } from "../../../protocol/api/indexerApi";
import type { EasAttestationPage } from "../../../protocol/apps/eas/easApi";
import { EAS } from "../../../protocol/abi/eas";
import { SCHEMA_REGISTRY } from "../../../protocol/abi/schemaRegistry";
import { SCHEMAS, stepsOf, type Branch } from "../../../protocol/apps/eas/attestations";
import type { Examined } from "../../../sdk/eas/easReader";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { deployHome } from "../../support/scenes/deployment";
import { easScene, type EasScene } from "../../support/scenes/easScene";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";

const shapeOf = ({ steps, forks }: Branch): unknown[] => [...steps.map(({ uid }) => uid), ...forks.map(shapeOf)];

describe("Indexer and verifying reader: EAS attestations", () => {
  let scene: EasScene;
  let endpoint: InProcessEndpoint;
  let indexer: RunningIndexer;
  let servedLogs = "";
  let rejectedText = "";
  async function list(query: string): Promise<EasAttestationPage> {
    await indexer.reached(await ethers.provider.getBlockNumber());
    return indexer.until<EasAttestationPage>(
      "the attestations are synced",
      `/attestations?${query}`,
      ({ isSyncing }) => !isSyncing,
    );
  }
  const uids = async (query: string) => (await list(`${query}&order=oldest`)).rows.map(({ uid }) => uid);
  /** @param claimed The answer of a hostile index; default: the real one's. */
  const examine = async (uid: string, claimed?: readonly string[]) => {
    const hostile = async () =>
      ({ rows: claimed?.map((each) => ({ uid: each })), isSyncing: false }) as EasAttestationPage;
    return (await (await scene.reader(claimed ? hostile : list)).examine(uid)) as Required<Examined>;
  };

  before(async () => {
    scene = await easScene(await deployHome());
    endpoint = await startInProcessEndpoint((method, result) => {
      if (method === "eth_getLogs") servedLogs += JSON.stringify(result);
      if (method === "eth_call" && rejectedText && `${result}`.includes(Buffer.from(rejectedText).toString("hex"))) {
        throw new Error("out of gas");
      }
      return result;
    });
    indexer = await runIndexer([
      { name: "home", deploymentFile: scene.deploymentFile, rpcUrls: [endpoint.url], finality: "latest" },
    ]);
  });
  after(async () => {
    await indexer.stop();
    await endpoint.stop();
  });

  it("hides a supply chain step, and all later ones, if the previous step did not name its attester as the next one [EAS-2]", async () => {
    const { farm, mill, shop, stranger, step } = scene;
    const first = await step(farm, "茶 & 7", mill);
    const unnamed = await step(stranger, "茶 & 7", shop, first);
    const second = await step(mill, "茶 & 7", undefined, first);
    const stray = [
      unnamed,
      await step(shop, "茶 & 7", shop, unnamed),
      await step(mill, "other", shop, first),
      await step(mill, "茶 & 7", shop, second),
    ];
    const imitation = await step(stranger, "茶 & 7", mill);
    expect(await uids("kind=trace")).to.deep.equal([first, second, imitation]);
    expect(await uids(`lot=${encodeURIComponent("茶 & 7")}&depth=1`)).to.deep.equal([first, imitation]);
    for (const claimed of [undefined, [...stray, imitation, id("none"), first, second, second]]) {
      expect(shapeOf((await examine(first, claimed)).trace)).to.deep.equal([first, second]);
    }
    for (const uid of stray) expect(await examine(uid, stray)).to.equal("stray");
    expect([(await examine(second)).listing, (await examine(second, [])).listing]).to.deep.equal(["whole", "behind"]);
  });

  it("shows all branches of a product's supply chain from any step, including a second first step for the same product lot [EAS-3]", async () => {
    const { farm, mill, shop, step } = scene;
    const first = await step(farm, "honey", mill);
    const left = await step(mill, "honey", shop, first);
    const right = await step(mill, "honey", farm, first);
    const sold = await step(shop, "honey", undefined, left);
    const forked = [first, [left, sold], [right]];
    for (const uid of [first, right, sold]) expect(shapeOf((await examine(uid)).trace)).to.deep.equal(forked);
    const again = await step(farm, "honey");
    expect(shapeOf((await examine(sold)).trace)).to.deep.equal([forked, [again]]);
  });

  it("ends a supply chain trace after 64 steps [EAS-2]", async () => {
    const line: string[] = [];
    while (line.length < 65) line.push(await scene.step(scene.mill, "long", scene.mill, line.at(-1)));
    expect((await list("lot=long&limit=1")).rows[0]?.uid).to.equal(line[63]);
    expect(stepsOf((await examine(line[63]!, line)).trace)).to.have.length(64);
    expect(await examine(line[64]!)).to.equal("stray");
  });

  it("shows a credit or identity attestation only while its subject's consent is neither revoked nor expired [EAS-4]", async () => {
    const { farm, shop, stranger, write, revoke } = scene;
    for (const kind of ["credit", "identity"] as const) {
      const document = id(kind);
      const uid = await write(farm, { kind, subject: shop, document });
      const consent = { kind: "consent", refersTo: uid, document } as const;
      const claimed = [
        await write(stranger, consent),
        await write(farm, consent),
        await write(shop, { ...consent, document: id("other") }),
      ];
      const expectShown = async (isShown: boolean): Promise<void> => {
        expect(await uids(`subject=${shop}&kind=${kind}`)).to.deep.equal(isShown ? [uid] : []);
        expect((await list(`document=${document}`)).withheld).to.deep.equal(isShown ? [] : [uid]);
        expect((await indexer.request(`/attestations/${uid}`)).status).to.equal(isShown ? 200 : 404);
        for (const each of [undefined, claimed]) expect((await examine(uid, each)).isWithheld).to.equal(!isShown);
      };
      await expectShown(false);
      const expires = (await time.latest()) + 3_600;
      const given = await write(shop, { ...consent, expires });
      claimed.push(given);
      await revoke(farm, kind, uid);
      await expectShown(true);
      expect(await indexer.get(`/attestations/${uid}`)).to.include({ revoked: await time.latest() });
      await (kind === "credit" ? revoke(shop, "consent", given) : time.increaseTo(expires));
      await expectShown(false);
      const { rows } = await indexer.get<Page<IndexedEvent>>(`/events?subject=attestation:${uid}`);
      expect(rows.map(({ name }) => name)).to.deep.equal(["Revoked", "Attested"]);
      expect(JSON.stringify(rows)).not.to.contain(shop);
      expect(JSON.stringify(await indexer.get(`/events?address=${shop}&limit=100`))).not.to.contain(uid);
    }
  });

  it("filters attestations by certified attesters until their certificates expire or are revoked", async () => {
    const { farm, mill, stranger, write, certifier } = scene;
    const notice = { kind: "notice", text: "Recall", document: id("recall") } as const;
    const all = [await write(stranger, notice), await write(farm, notice), await write(mill, notice)];
    const query = `document=${notice.document}`;
    const end = (await time.latest()) + 3_600;
    await certifier.certify(farm, 2n ** 64n - 1n, ZeroHash);
    await certifier.certify(mill, end, ZeroHash);
    const { rows, next } = await list(`${query}&order=oldest&limit=2`);
    expect(rows.map(({ isCertified }) => isCertified)).to.deep.equal([false, true]);
    expect(await uids(`${query}&before=${next}`)).to.deep.equal(all.slice(2));
    expect(await uids(`${query}&writers=certified`)).to.deep.equal(all.slice(1));
    expect(await (await scene.reader()).isCertified(mill)).to.equal(true);
    await certifier.revoke(farm);
    await time.increaseTo(end);
    expect(await uids(`${query}&writers=certified`)).to.deep.equal([]);
    expect(await (await scene.reader()).isCertified(mill)).to.equal(false);
    expect(await indexer.get(`/search?q=${all[0]}`)).to.deep.equal([
      { kind: "attestations", id: all[0], label: "Record" },
    ]);
  });

  it("fetches no logs of other schemas, and keeps indexing after an attestation with malformed data [EAS-6]", async () => {
    const { eas, stranger, send, step } = scene;
    const registry = await ethers.provider.call({ to: eas, data: EAS.encodeFunctionData("getSchemaRegistry") });
    const other = ["bool other", ZeroAddress, false] as const;
    await send(stranger, SCHEMA_REGISTRY.encodeFunctionData("register", other), `0x${registry.slice(-40)}`);
    const attest = (schema: string) =>
      send(
        stranger,
        EAS.dynamic.encodeFunctionData("attest", [[schema, [stranger, 0, false, ZeroHash, id("junk"), 0]]]),
      );
    const foreign = await attest(solidityPackedKeccak256(["string", "address", "bool"], other));
    const malformed = await attest(SCHEMAS.trace.uid);
    for (const uid of [foreign, malformed]) await step(stranger, "after", stranger, uid);
    const honest = await step(scene.farm, "after", stranger);
    expect(await uids(`subject=${stranger}`)).to.deep.equal([honest]);
    expect([foreign, malformed].map((uid) => servedLogs.includes(uid))).to.deep.equal([false, true]);
    expect(await examine(malformed)).to.equal("unknown");
    expect((await indexer.request("/attestations?lot=%00")).status).to.equal(400);
  });

  it("indexes a new attestation while reads of 17 earlier ones fail, and indexes those once the reads succeed [EAS-6]", async () => {
    const { farm, mill, write, step } = scene;
    rejectedText = "Unreadable";
    const late: string[] = [];
    while (late.length < 17) {
      late.push(await write(farm, { kind: "trace", lot: "late", text: rejectedText, subject: mill }));
    }
    late.push(await step(mill, "late", undefined, late[0]));
    await indexer.until("the prompt attestation is indexed", `/attestations/${await step(farm, "prompt")}`, Boolean);
    expect((await indexer.get<EasAttestationPage>("/attestations?lot=late")).rows).to.deep.equal([]);
    rejectedText = "";
    await indexer.until<EasAttestationPage>(
      "all late attestations are indexed",
      "/attestations?lot=late",
      ({ rows }) => rows.length === late.length,
    );
  });
});
