import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import type { HolderError } from "../../web/src/chain/holderError";
import { deposit, giveNotice, join } from "../../web/src/cover/acts";
import { lockedOf, readClub, readPerson, type Club } from "../../web/src/cover/clubs";
import { shortHex } from "../../web/src/ui/text";
import { DAY, accountAt } from "../support/contracts/cover";
import { deployForHolder, holderScene } from "../support/scenes/holderScene";

describe("The pages of mutual cover", () => {
  it("show an unlisted token by its address, warn before joining and paying, and explain its fee", async () => {
    const home = await loadFixture(deployForHolder);
    const [{ site, holder, reviews }, token] = [holderScene(home), await ethers.deployContract("HostileERC20Mock")];
    await home.mutual!.connect(token.runner).createClub(token, 100, "Bait", [holder.address, accountAt(0)]);
    await token.mint(holder.address, 10n ** 20n);
    const club = (await readClub(site, 1n)) as Club;
    expect(club.token.symbol).to.equal(shortHex(`${token.target}`));
    await join(holder, club);
    await deposit(holder, club, "1");
    expect(reviews.map(({ warning }) => warning?.includes(`${token.target}`))).to.deep.equal([true, true]);
    await token.setFee(100);
    expect(await deposit(holder, club, "1").catch(({ code }: HolderError) => code)).to.equal("DepositNotExact");

    await giveNotice(holder, club);
    for (const [days, expected] of [
      [13, ["leaving", 100n]],
      [1, ["outside", 0n]],
    ] as const) {
      await time.increase(days * DAY);
      const later = (await readClub(site, 1n)) as Club;
      const me = await readPerson(site, later, holder.address);
      expect([me.standing, lockedOf(later, me)]).to.deep.equal(expected);
    }
  });

  it("read a club whose name is not UTF-8 and whose token is none, and no club that does not exist", async () => {
    const home = await loadFixture(deployForHolder);
    const [{ site }, mutual] = [holderScene(home), home.mutual!];
    const { to, data } = await mutual.createClub.populateTransaction(mutual, 1, "zzzzzzzz", [accountAt(0), accountAt(1)]);
    await (
      await ethers.provider.getSigner()
    ).sendTransaction({ to, data: data.replace("7a".repeat(8), "ff".repeat(8)) });
    expect(await readClub(site, 1n)).to.nested.include({ name: "", "token.decimals": 0, "members.length": 1 });
    expect(await readClub(site, 2n)).to.equal(null);
  });
});
