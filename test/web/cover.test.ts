import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { Fetch } from "../../sdk/transport/fetch";
import { Site } from "../../web/src/chain/site";
import type { UserFacingError } from "../../web/src/ui/userFacingError";
import { deposit, giveNotice, join } from "../../web/src/features/cover/acts";
import { lockedOf, readCandidates, readClub, readPerson, type Club } from "../../web/src/features/cover/clubs";
import { shortHex } from "../../web/src/ui/text";
import { DAY, accountAt } from "../support/contracts/cover";
import { deployForWebApp, accountScene } from "../support/scenes/accountScene";

describe("Web app: mutual insurance clubs", () => {
  it("shows an unlisted token by its address, warns before joining or depositing, and rejects a fee-on-transfer deposit", async () => {
    const home = await loadFixture(deployForWebApp);
    const { site, user, reviews } = accountScene(home);
    const token = await ethers.deployContract("HostileERC20Mock");
    await home.mutual!.connect(token.runner).createClub(token, 100, "Bait", [user.address, accountAt(0)]);
    await token.mint(user.address, 10n ** 20n);
    const club = (await readClub(site, 1n)) as Club;
    expect(club.token.symbol).to.equal(shortHex(`${token.target}`));
    await join(user, club);
    await deposit(user, club, "1");
    expect(reviews.map(({ warning }) => warning?.includes(`${token.target}`))).to.deep.equal([true, true]);
    await token.setFee(100);
    expect(await deposit(user, club, "1").catch(({ code }: UserFacingError) => code)).to.equal("DepositNotExact");

    await giveNotice(user, club);
    for (const [days, expected] of [
      [13, ["leaving", 100n]],
      [1, ["outside", 0n]],
    ] as const) {
      await time.increase(days * DAY);
      const later = (await readClub(site, 1n)) as Club;
      const me = await readPerson(site, later, user.address);
      expect([me.status, lockedOf(later, me)]).to.deep.equal(expected);
    }
  });

  it("loads a club with a non-UTF-8 name and an invalid token, and returns null for a nonexistent club", async () => {
    const home = await loadFixture(deployForWebApp);
    const { site } = accountScene(home);
    const mutual = home.mutual!;
    const { to, data } = await mutual.createClub.populateTransaction(mutual, 1, "zzzzzzzz", [
      accountAt(0),
      accountAt(1),
    ]);
    await (
      await ethers.provider.getSigner()
    ).sendTransaction({ to, data: data.replace("7a".repeat(8), "ff".repeat(8)) });
    expect(await readClub(site, 1n)).to.nested.include({ name: "", "token.decimals": 0, "members.length": 1 });
    expect(await readClub(site, 2n)).to.equal(null);
  });

  it("looks up at most 64 membership candidates on chain, even if the indexer returns more", async () => {
    const home = await loadFixture(deployForWebApp);
    const scene = accountScene(home);
    const { server, network } = scene.site;
    const rows = Array.from({ length: 300 }, (_, at) => ({ args: { account: toBeHex(at + 1, 20) } }));
    const fetcher: Fetch = async (url, init) =>
      url.includes("/api/") ? Response.json({ rows }) : server.fetcher(url, init);
    const site = new Site({ ...server, fetcher }, network, { ...scene.site, tokens: [] });
    await home.mutual!.createClub(home.token.cos, 1, "Club", [accountAt(0), accountAt(1)]);
    const club = (await readClub(site, 1n)) as Club;
    let calls = 0;
    scene.script.chain = (method) => void (method === "eth_call" && calls++);
    await readCandidates(site, club);
    expect(calls).to.equal(64);
  });
});
