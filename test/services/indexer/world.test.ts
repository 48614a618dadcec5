import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { impersonateAccount, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, ZeroAddress, id as digestOfText, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import type { Page } from "../../../protocol/api/indexerApi";
import type * as api from "../../../protocol/apps/world/worldApi";
import { fileAt } from "../../../protocol/files/cid";
import { ORDER_TYPES, SIDE, marketDomain, writeOrderFile } from "../../../protocol/game/marketOrder";
import type { Files, World } from "../../../typechain-types";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { deployHome } from "../../support/scenes/deployment";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";

const DAY = 86_400;
const [ONE, TWO, THREE] = ["one", "two", "three"].map(digestOfText) as [string, string, string];
const lower = ({ address }: HardhatEthersSigner): string => address.toLowerCase();

describe("Indexer: virtual world", () => {
  let deployment: Deployment;
  let world: World;
  let files: Files;
  let ada: HardhatEthersSigner;
  let bob: HardhatEthersSigner;
  let arbiter: HardhatEthersSigner;
  let endpoint: InProcessEndpoint;
  let indexer: RunningIndexer;
  let land: bigint;

  const start = () =>
    runIndexer([
      { name: "home", deploymentFile: deployment.deploymentFile, rpcUrls: [endpoint.url], finality: "latest" },
    ]);
  async function get<Value>(path: string, from = indexer): Promise<Value> {
    await from.reached(await ethers.provider.getBlockNumber());
    return from.get<Value>(path);
  }
  /** Reads a list in pages of two. */
  async function all<Row>(path: string, before = ""): Promise<Row[]> {
    const { rows, next } = await get<Page<Row>>(`${path}${path.includes("?") ? "&" : "?"}limit=2${before}`);
    return next === undefined ? rows : [...rows, ...(await all<Row>(path, `&before=${next}`))];
  }
  const parcel = async (x: number, y: number) => (await get<api.IndexedParcel[]>(`/parcels?x=${x}&y=${y}&radius=0`))[0];
  async function ruled(subject: string, upheld: boolean, days: number): Promise<number> {
    await files.connect(bob).complain(subject, "stolen");
    const until = days === 0 ? 0 : (await time.latest()) + (7 + days) * DAY;
    await time.increase(7 * DAY);
    await files.connect(arbiter).rule(await files.complaintCount(), upheld, until);
    return until;
  }

  before(async () => {
    deployment = await deployHome();
    world = deployment.world!;
    files = deployment.files!;
    [ada, bob] = (await ethers.getSigners()).slice(-2) as [HardhatEthersSigner, HardhatEthersSigner];
    arbiter = await ethers.getSigner(deployment.parameters.multisig);
    const { cos, ecosystemVault } = deployment.token!;
    await impersonateAccount(`${ecosystemVault.target}`);
    await setBalance(`${ecosystemVault.target}`, parseEther("100"));
    for (const account of [ada, bob]) {
      await cos.connect(await ethers.getSigner(`${ecosystemVault.target}`)).transfer(account, parseEther("5000"));
      for (const spender of [world, files, deployment.cosStaking!]) {
        await cos.connect(account).approve(spender, MaxUint256);
      }
    }
    land = await world.LAND();
    for (const [x, y] of [
      [1, 0],
      [2, 0],
      [0, -1],
      [-1, -1],
    ] as const) {
      await world.connect(ada).claim(x, y);
    }
    endpoint = await startInProcessEndpoint();
    indexer = await start();
  });
  after(async () => {
    await indexer.stop();
    await endpoint.stop();
  });

  it("lists land parcels with their scene files, either within a square or sorted by distance from the center", async () => {
    await world.connect(ada).build(1, 0, ONE, 100);
    expect(await parcel(1, 0)).to.deep.equal({
      x: 1,
      y: 0,
      id: `${land + 1n}`,
      holder: lower(ada),
      scene: fileAt(ONE, 100),
      isBlocked: false,
      isForSale: false,
    });
    const places = (parcels: api.IndexedParcel[]) => parcels.map(({ x, y }) => `${x},${y}`).join(" ");
    expect(places(await get("/parcels?radius=1"))).to.equal("-1,-1 0,-1 1,0");
    expect(places(await all("/land"))).to.equal("0,-1 1,0 -1,-1 2,0");
    expect(await get("/parcels?x=-999&y=999&radius=15")).to.deep.equal([]);
    expect((await indexer.request("/parcels?radius=16")).status).to.equal(400);
  });

  it("tracks a parcel's owner, ignores zero-amount transfers, and clears the owner and scene when the parcel is burned", async () => {
    const { assets } = deployment.games!;
    await world.connect(ada).build(2, 0, TWO, 5);
    await assets.connect(bob).safeTransferFrom(bob, bob, land + 2n, 0, "0x");
    expect(await parcel(2, 0)).to.include({ holder: lower(ada) });
    await assets.connect(ada).safeBatchTransferFrom(ada, bob, [land + 1n, land + 2n], [0, 1], "0x");
    expect([(await parcel(1, 0))?.holder, (await parcel(2, 0))?.holder]).to.deep.equal([ada, bob].map(lower));
    await assets.connect(bob).burn(bob, land + 2n, 1);
    expect(await parcel(2, 0)).to.not.have.any.keys("holder", "scene");
  });

  it("marks a parcel as for sale until its sell order is canceled, invalidated, expired or filled", async () => {
    const { assets, marketplace } = deployment.games!;
    const market = marketplace.connect(ada);
    const venue = { chainId: 31_337n, market: `${marketplace.target}` };
    await assets.connect(ada).setApprovalForAll(market, true);
    const ask = async () => {
      const order = {
        side: SIDE.ask,
        maker: ada.address,
        taker: ZeroAddress,
        id: land + 3n,
        amount: 1n,
        token: ZeroAddress,
        unitPrice: 5n,
        maxFeeBps: 1_000n,
        expiry: BigInt(await time.latest()) + 600n,
        salt: 0n,
        counter: await market.counterOf(ada),
      };
      const signature = await ada.signTypedData(marketDomain(venue), ORDER_TYPES, order);
      const body = writeOrderFile({ venue, order, signature });
      await indexer.request("/orders", { method: "POST", headers: { "content-type": "application/json" }, body });
      return { order, signature };
    };
    const ends: ((asked: Awaited<ReturnType<typeof ask>>) => Promise<unknown>)[] = [
      ({ order }) => market.cancel([order]),
      () => market.raiseCounter(),
      () => time.increase(600),
      ({ order, signature }) => market.connect(bob).fill(order, signature, 1, { value: 5 }),
    ];
    for (const end of ends) {
      const asked = await ask();
      expect(await parcel(0, -1)).to.include({ isForSale: true });
      await end(asked);
      expect(await parcel(0, -1), `${end}`).to.include({ isForSale: false });
    }
  });

  it("lists user creations, newest first, with their current prices and sales counts", async () => {
    const uri = `ipfs://${fileAt(THREE, 9).cid}`;
    await world.connect(ada).publish(uri, 7, true, 0, 10);
    await world.connect(bob).publish("x".repeat(513), 1, false, 0, 0);
    await world.connect(ada).publish("last", 1, false, 0, 0);
    const [last, long, first] = await all<api.IndexedCreation>("/creations");
    expect([last?.uri, long?.uri]).to.deep.equal(["last", ""]);
    await world.connect(bob).buy(first!.id, 10);
    await world.connect(ada).setPrice(first!.id, 20);
    const now = { id: first!.id, creator: lower(ada), uri, price: "20", cap: "7", sold: "1", bound: true };
    expect(await get(`/creations/${now.id}`)).to.deep.equal({ ...now, isBlocked: false });
    expect(await all(`/creations?creator=${bob.address}`)).to.deep.equal([long]);
    expect((await indexer.request(`/creations/${BigInt(now.id) + 1n}`)).status).to.equal(404);
  });

  it("lists pinned files in the order of pinning, and moves a file to the end if it is pinned again with a new size", async () => {
    for (const account of [ada, bob]) await deployment.cosStaking!.connect(account).pledge(0, parseEther("100"), 0);
    const kept = [
      [ada, ONE, 1],
      [bob, ONE, 2],
      [ada, TWO, 3],
      [ada, THREE, 4],
      [bob, ONE, 2],
      [ada, ONE, 2 ** 21],
      [ada, TWO, 0],
    ] as const;
    for (const [account, digest, size] of kept) await files.connect(account).pin(digest, size);
    const own = [fileAt(THREE, 4), fileAt(ONE, 2 ** 21)].map((file) => ({ account: lower(ada), ...file }));
    expect(await all("/files")).to.deep.equal([{ account: lower(bob), ...fileAt(ONE, 2) }, ...own]);
    expect(await all(`/files?account=${ada.address}`)).to.deep.equal(own);
  });

  it("hides a parcel's scene until a moderation block expires, even after a new scene, a dismissed complaint or reindexing", async () => {
    const subject = toBeHex(land + 1n, 32);
    const until = await ruled(subject, true, 10);
    await world.connect(ada).build(1, 0, TWO, 7);
    await ruled(subject, false, 0);
    expect(await parcel(1, 0))
      .to.include({ isBlocked: true })
      .and.not.have.property("scene");
    expect(await all("/blocked")).to.deep.equal([{ subject, until }]);
    const rebuilt = await start();
    try {
      for (const path of ["/land", "/creations", "/files", "/blocked", "/complaints"]) {
        expect(await get(path, rebuilt), path).to.deep.equal(await get(path));
      }
    } finally {
      await rebuilt.stop();
    }
    await time.increaseTo(until);
    expect(await parcel(1, 0)).to.deep.include({ isBlocked: false, scene: fileAt(TWO, 7) });
    expect(await all("/blocked")).to.deep.equal([]);
  });

  it("marks a parcel or creation as blocked if its file is blocked, until an appeal is upheld", async () => {
    const blocked = async () => [
      (await parcel(1, 0))?.isBlocked,
      (await all<api.IndexedCreation>("/creations"))[2]?.isBlocked,
    ];
    for (const digest of [TWO, THREE]) await ruled(digest, true, 100);
    expect(await blocked()).to.deep.equal([true, true]);
    await ruled(THREE, true, 0);
    expect(await blocked()).to.deep.equal([true, false]);
  });

  it("returns each complaint with its subject, responses and outcome", async () => {
    const [creation] = await all<api.IndexedCreation>("/creations");
    await files.connect(bob).complain(toBeHex(creation!.id, 32), "a copy\0");
    const id = await files.complaintCount();
    for (const text of ["no", "mine", "see"]) await files.connect(ada).respond(id, text);
    await time.increase(45 * DAY);
    await files.expireComplaint(id);
    const complaint = await get<api.IndexedComplaint>(`/complaints/${id}`);
    expect(complaint).to.include({ plaintiff: lower(bob), reason: "a copy\0", responses: 3, isCreation: true });
    expect(complaint.closed).to.include({ outcome: "expired" });
    const responses = await all<api.ComplaintResponse>(`/complaints/${id}/responses`);
    expect(responses.map(({ text }) => text)).to.deep.equal(["no", "mine", "see"]);
    const about = await all<api.IndexedComplaint>(`/complaints?subject=${toBeHex(land + 1n, 32)}`);
    expect(about.map(({ closed, parcel }) => [closed?.outcome, parcel?.x])).to.deep.equal([
      ["dismissed", 1],
      ["upheld", 1],
    ]);
  });
});
