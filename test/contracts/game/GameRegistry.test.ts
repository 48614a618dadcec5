import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress } from "ethers";
import { MAX_RAKE_BPS } from "../../../protocol/game/gameCall";
import {
  GUARDIAN_ROLE,
  RAKE_BPS,
  SHARES,
  PARAMETERS_ROLE,
  deed,
  deployGames,
  scripted,
} from "../../support/contracts/gamesFixture";

describe("GameRegistry", () => {
  describe("constructor", () => {
    it("reverts with RevenueNotWhole if the revenue shares do not add up to 100%", async () => {
      const { manager, registry } = await loadFixture(deployGames);
      const factory = await ethers.getContractFactory("GameRegistry");
      await expect(factory.deploy(manager, 7_000, 2_000, 1_001))
        .to.be.revertedWithCustomError(registry, "RevenueNotWhole")
        .withArgs(10_001, 10_000);
    });

    it("stores the initial revenue shares and emits SharesSet", async () => {
      const { manager } = await loadFixture(deployGames);
      const registry = await (await ethers.getContractFactory("GameRegistry")).deploy(manager, 1, 9_998, 1);
      await expect(registry.deploymentTransaction()).to.emit(registry, "SharesSet").withArgs(1, 9_998, 1);
      expect(await registry.currentShares()).to.deep.equal([1n, 9_998n, 1n]);
    });
  });

  describe("registerGame", () => {
    it("reverts with RakeTooHigh for a rake above 10%", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      await expect(registry.registerGame(await rules.getAddress(), 1_001, 1_000_000, "", 0))
        .to.be.revertedWithCustomError(registry, "RakeTooHigh")
        .withArgs(1_001, 1_000);
      await registry.registerGame(await rules.getAddress(), 1_000, 1_000_000, "", 0);
      expect(await registry.MAX_RAKE_BPS()).to.equal(MAX_RAKE_BPS);
    });

    it("reverts with ImpureCode if the rules' bytecode is not pure, and with NoCode if the address has no code [GAME-2]", async () => {
      const { registry, alice } = await loadFixture(deployGames);
      await expect(registry.registerGame(alice, 0, 1_000_000, "", 0))
        .to.be.revertedWithCustomError(registry, "NoCode")
        .withArgs(alice);
      await expect(registry.registerGame(registry, 0, 1_000_000, "", 0)).to.be.revertedWithCustomError(
        registry,
        "ImpureCode",
      );
      expect(await registry.gameCount()).to.equal(1);
    });

    it("assigns the next game ID, stores the game's settings, and emits GameRegistered and MetadataSet", async () => {
      const { registry, rules, developer, alice } = await loadFixture(deployGames);
      expect(await registry.gameCount()).to.equal(1);
      const sent = registry.connect(alice).registerGame(await rules.getAddress(), 7, 1_000_000, "ipfs://two", 0);
      await expect(sent).to.emit(registry, "MetadataSet").withArgs(2, "ipfs://two");
      const { rules: copy } = await registry.gameOf(2);
      await expect(sent).to.emit(registry, "GameRegistered").withArgs(2, alice, copy, 7, 1_000_000);
      expect(await registry.gameCount()).to.equal(2);
      const { developerBps, stakersBps, treasuryBps } = SHARES;
      expect(await registry.gameOf(2)).to.deep.equal([
        copy,
        7n,
        1_000_000n,
        false,
        await alice.getAddress(),
        developerBps,
        stakersBps,
        treasuryBps,
      ]);
      expect((await registry.gameOf(1)).developer).to.equal(developer);
      expect(await registry.metadataOf(2)).to.equal("ipfs://two");
      expect(await registry.rulesForNew(2)).to.deep.equal([copy, (await registry.gameOf(2)).callGas]);
    });

    it("reverts with GameIdMismatch if the game would get a different ID than the caller expects", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      const register = async (expected: number) =>
        registry.registerGame(await rules.getAddress(), 0, 1_000_000, "", expected);
      await expect(register(3)).to.be.revertedWithCustomError(registry, "GameIdMismatch").withArgs(2, 3);
      await register(2);
      await expect(register(2)).to.be.revertedWithCustomError(registry, "GameIdMismatch").withArgs(3, 2);
    });

    it("deploys a copy of the rules' bytecode at a new address and registers the copy [GAME-2]", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      const { rules: copy } = await registry.gameOf(1);
      expect(copy).not.to.equal(await rules.getAddress());
      expect(await ethers.provider.getCode(copy)).to.equal(await ethers.provider.getCode(rules));
    });

    it("does not let a caller take over an existing game ID by registering the same rules again", async () => {
      const { registry, rules, developer, alice } = await loadFixture(deployGames);
      // In the white paper the caller chooses the number; here the same rules become another game.
      await registry.connect(alice).registerGame(await rules.getAddress(), 0, 1_000_000, "mine", 0);
      await registry.connect(alice).registerGame((await registry.gameOf(1)).rules, 0, 1_000_000, "mine", 0);
      expect(registry.interface.getFunction("registerGame").inputs.map(({ name }) => name)).to.deep.equal([
        "rules",
        "rakeBps",
        "callGas",
        "uri",
        "expectedId",
      ]);
      const game = await registry.gameOf(1);
      expect(game.developer).to.equal(developer);
      expect(game.rakeBps).to.equal(RAKE_BPS);
      expect(await registry.metadataOf(1)).to.equal("ipfs://scripted");
      expect(await registry.isDeveloperOrOperator(1, alice)).to.equal(false);
    });
  });

  describe("callGameFunction, a read-only call to a game's rules contract", () => {
    it("reverts for an unknown game", async () => {
      const { registry } = await loadFixture(deployGames);
      await expect(registry.callGameFunction(2, "0x"))
        .to.be.revertedWithCustomError(registry, "UnknownGame")
        .withArgs(2);
    });

    it("reverts with NotAGameFunction for a selector outside the IGame interface, so that it cannot make arbitrary calls", async () => {
      const { registry, rules, alice, gold } = await loadFixture(deployGames);
      // In the white paper the registry calls any registered contract, with any data, as itself.
      await gold.mint(registry, 5);
      const transfer = gold.interface.encodeFunctionData("transfer", [await alice.getAddress(), 5]);
      await expect(registry.callGameFunction(1, transfer))
        .to.be.revertedWithCustomError(registry, "NotAGameFunction")
        .withArgs("0xa9059cbb");
      const { selector } = rules.interface.getFunction("achievements");
      await expect(registry.callGameFunction(1, selector))
        .to.be.revertedWithCustomError(registry, "NotAGameFunction")
        .withArgs(selector);
      await expect(registry.callGameFunction(1, "0x123456"))
        .to.be.revertedWithCustomError(registry, "NotAGameFunction")
        .withArgs("0x12345600");
      await expect(registry.registerGame(await gold.getAddress(), 0, 1_000_000, "", 0)).to.be.revertedWithCustomError(
        registry,
        "ImpureCode",
      );
      expect(registry.interface.getFunction("callGameFunction").stateMutability).to.equal("view");
      expect(await gold.balanceOf(registry)).to.equal(5);
    });

    it("reverts with GameCallFailed if the rules revert, burn all gas or return too much data [GAME-1]", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      for (const name of ["revert", "burnGas", "returnBomb", "revertBomb"] as const) {
        const call = rules.interface.encodeFunctionData("start", [deed(name), 2]);
        await expect(registry.callGameFunction(1, call), name)
          .to.be.revertedWithCustomError(registry, "GameCallFailed")
          .withArgs(1, call.slice(0, 10));
      }
    });

    it("returns the result of the game's start, play, turn, expire and outcome functions", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      const state = scripted("finish", "finish", [4_000, 6_000]);
      const { interface: coder } = rules;
      const ask = (call: string) => registry.callGameFunction(1, call);
      const over = scripted("finish", "finish", [10_000, 0]);
      expect(await ask(coder.encodeFunctionData("start", [state, 2]))).to.equal(
        coder.encodeFunctionResult("start", [state]),
      );
      expect(await ask(coder.encodeFunctionData("play", [state, 0, over]))).to.equal(
        coder.encodeFunctionResult("play", [over]),
      );
      expect(await ask(coder.encodeFunctionData("turn", [state]))).to.equal(
        coder.encodeFunctionResult("turn", [ethers.MaxUint256]),
      );
      expect(await ask(coder.encodeFunctionData("expire", [scripted("nothing", "finish", [10_000, 0])]))).to.equal(
        coder.encodeFunctionResult("expire", [over]),
      );
      expect(await ask(coder.encodeFunctionData("outcome", [state]))).to.equal(
        coder.encodeFunctionResult("outcome", [true, [4_000, 6_000]]),
      );
    });

    it("returns a state of 1,024 bytes, and reverts with GameCallFailed for a longer one", async () => {
      const { registry, rules } = await loadFixture(deployGames);
      const longest = `0x${"11".repeat(1_024)}`;
      const call = rules.interface.encodeFunctionData("start", [longest, 2]);
      expect(await registry.callGameFunction(1, call)).to.equal(
        rules.interface.encodeFunctionResult("start", [longest]),
      );
      const tooLong = rules.interface.encodeFunctionData("start", [`${longest}11`, 2]);
      await expect(registry.callGameFunction(1, tooLong)).to.be.revertedWithCustomError(registry, "GameCallFailed");
    });
  });

  describe("developer-only functions", () => {
    it("reverts with NotDeveloper for a game operator or the admin, and with UnknownGame for an unknown game", async () => {
      const { registry, developer, alice, admin } = await loadFixture(deployGames);
      await registry.connect(developer).setOperator(1, alice, true);
      const calls = (gameId: bigint) =>
        [
          ["setMetadata", [gameId, "x"]],
          ["setOperator", [gameId, alice, true]],
          ["retire", [gameId]],
          ["offerDeveloper", [gameId, alice]],
        ] as const;
      for (const [name, args] of calls(1n)) {
        for (const caller of [alice, admin]) {
          await expect(registry.connect(caller).getFunction(name)(...args), name)
            .to.be.revertedWithCustomError(registry, "NotDeveloper")
            .withArgs(caller, developer);
        }
      }
      for (const [name, args] of calls(2n)) {
        await expect(registry.connect(developer).getFunction(name)(...args), name)
          .to.be.revertedWithCustomError(registry, "UnknownGame")
          .withArgs(2);
      }
    });

    it("lets the developer set the game's metadata URI", async () => {
      const { registry, developer } = await loadFixture(deployGames);
      await expect(registry.connect(developer).setMetadata(1, "ipfs://new"))
        .to.emit(registry, "MetadataSet")
        .withArgs(1, "ipfs://new");
      expect(await registry.metadataOf(1)).to.equal("ipfs://new");
    });

    it("lets the developer add and remove a game operator", async () => {
      const { registry, developer, alice, bob } = await loadFixture(deployGames);
      expect(await registry.isDeveloperOrOperator(1, developer)).to.equal(true);
      expect(await registry.isDeveloperOrOperator(1, alice)).to.equal(false);
      await expect(registry.connect(developer).setOperator(1, alice, true))
        .to.emit(registry, "OperatorSet")
        .withArgs(1, developer, alice, true);
      expect(await registry.isDeveloperOrOperator(1, alice)).to.equal(true);
      expect(await registry.isDeveloperOrOperator(1, bob)).to.equal(false);
      expect(await registry.isDeveloperOrOperator(2, alice)).to.equal(false);
      await expect(registry.connect(developer).setOperator(1, alice, false))
        .to.emit(registry, "OperatorSet")
        .withArgs(1, developer, alice, false);
      expect(await registry.isDeveloperOrOperator(1, alice)).to.equal(false);
    });
  });

  describe("retiring (deactivating) a game", () => {
    it("lets the developer retire its game, and reverts with GameIsRetired the second time", async () => {
      const { registry, developer } = await loadFixture(deployGames);
      const { rules } = await registry.gameOf(1);
      await expect(registry.connect(developer).retire(1)).to.emit(registry, "GameRetired").withArgs(1, developer);
      expect((await registry.gameOf(1)).retired).to.equal(true);
      expect((await registry.gameOf(1)).rules).to.equal(rules);
      await expect(registry.rulesForNew(1)).to.be.revertedWithCustomError(registry, "GameIsRetired").withArgs(1);
      await expect(registry.connect(developer).retire(1))
        .to.be.revertedWithCustomError(registry, "GameIsRetired")
        .withArgs(1);
    });

    it("lets only the guardian retire a game with retireUnsafe", async () => {
      const { registry, manager, admin, developer } = await loadFixture(deployGames);
      await expect(registry.connect(developer).retireUnsafe(1))
        .to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized")
        .withArgs(developer);
      await expect(registry.retireUnsafe(2)).to.be.revertedWithCustomError(registry, "UnknownGame").withArgs(2);
      await expect(registry.retireUnsafe(1)).to.emit(registry, "GameRetired").withArgs(1, admin);
      await manager.revokeRole(GUARDIAN_ROLE, admin);
      await expect(registry.retireUnsafe(1)).to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized");
    });

    it("lets the recovery role reinstate a game that the guardian retired, only once [GAME-7]", async () => {
      const { registry, developer } = await loadFixture(deployGames);
      const before = await registry.gameOf(1);
      await registry.retireUnsafe(1);
      expect([(await registry.gameOf(1)).retired, await registry.isRetiredByGuardian(1)]).to.deep.equal([true, true]);
      await expect(registry.connect(developer).reinstate(1)).to.be.revertedWithCustomError(
        registry,
        "AccessManagedUnauthorized",
      );
      await expect(registry.reinstate(1)).to.emit(registry, "GameReinstated").withArgs(1, false);
      expect(await registry.gameOf(1)).to.deep.equal(before);
      for (const gameId of [1, 2]) {
        await expect(registry.reinstate(gameId))
          .to.be.revertedWithCustomError(registry, "GameNotReinstatable")
          .withArgs(gameId);
      }
    });

    for (const steps of [
      ["retire", "retireUnsafe", "reinstate"],
      ["retireUnsafe", "retire", "reinstate"],
      ["retireUnsafe", "reinstate", "retire"],
    ] as const) {
      it(`keeps the developer's and the guardian's retired flags independent over the calls ${steps.join(", ")} [GAME-7]`, async () => {
        const { registry, developer } = await loadFixture(deployGames);
        let byDeveloper = false;
        let byGuardian = false;
        for (const step of steps) {
          if (step === "retire") {
            await registry.connect(developer).retire(1);
            byDeveloper = true;
          } else if (step === "retireUnsafe") {
            await registry.retireUnsafe(1);
            byGuardian = true;
          } else {
            await expect(registry.reinstate(1)).to.emit(registry, "GameReinstated").withArgs(1, byDeveloper);
            byGuardian = false;
          }
          expect((await registry.gameOf(1)).retired).to.equal(byDeveloper || byGuardian);
          expect(await registry.isRetiredByGuardian(1)).to.equal(byGuardian);
        }
        await expect(registry.rulesForNew(1)).to.be.revertedWithCustomError(registry, "GameIsRetired");
        await expect(registry.connect(developer).retire(1)).to.be.revertedWithCustomError(registry, "GameIsRetired");
        await expect(registry.reinstate(1)).to.be.revertedWithCustomError(registry, "GameNotReinstatable");
      });
    }

    it("reverts with GameIsRetired if the guardian retires a game twice", async () => {
      const { registry } = await loadFixture(deployGames);
      await registry.retireUnsafe(1);
      await expect(registry.retireUnsafe(1)).to.be.revertedWithCustomError(registry, "GameIsRetired").withArgs(1);
    });
  });

  describe("transferring a game to another developer", () => {
    it("transfers the game only when the account that it was offered to accepts", async () => {
      const { registry, developer, alice, bob } = await loadFixture(deployGames);
      await expect(registry.connect(developer).offerDeveloper(1, alice))
        .to.emit(registry, "DeveloperOffered")
        .withArgs(1, alice);
      expect(await registry.offeredDeveloper(1)).to.equal(alice);
      for (const caller of [bob, developer]) {
        await expect(registry.connect(caller).acceptDeveloper(1))
          .to.be.revertedWithCustomError(registry, "NotOfferedDeveloper")
          .withArgs(caller, alice);
      }
      expect((await registry.gameOf(1)).developer).to.equal(developer);
      await expect(registry.connect(alice).acceptDeveloper(1)).to.emit(registry, "DeveloperChanged").withArgs(1, alice);
      expect(await registry.offeredDeveloper(1)).to.equal(ZeroAddress);
      expect((await registry.sharesOf(1)).developer).to.equal(alice);
      expect(await registry.isDeveloperOrOperator(1, developer)).to.equal(false);
      await expect(registry.connect(alice).acceptDeveloper(1))
        .to.be.revertedWithCustomError(registry, "NotOfferedDeveloper")
        .withArgs(alice, ZeroAddress);
    });

    it("reverts with NotOfferedDeveloper once the offer is withdrawn", async () => {
      const { registry, developer, alice } = await loadFixture(deployGames);
      await registry.connect(developer).offerDeveloper(1, alice);
      await registry.connect(developer).offerDeveloper(1, ZeroAddress);
      await expect(registry.connect(alice).acceptDeveloper(1))
        .to.be.revertedWithCustomError(registry, "NotOfferedDeveloper")
        .withArgs(alice, ZeroAddress);
    });

    it("revokes the operators that the previous developer appointed", async () => {
      const { registry, developer, alice, bob } = await loadFixture(deployGames);
      await registry.connect(developer).setOperator(1, bob, true);
      await registry.connect(developer).offerDeveloper(1, alice);
      await registry.connect(alice).acceptDeveloper(1);
      expect(await registry.isDeveloperOrOperator(1, bob)).to.equal(false);
      await registry.connect(alice).setOperator(1, bob, true);
      expect(await registry.isDeveloperOrOperator(1, bob)).to.equal(true);
    });

    it("does not restore a developer's earlier operators when the game is transferred back", async () => {
      const { registry, developer, alice, bob } = await loadFixture(deployGames);
      await registry.connect(developer).setOperator(1, bob, true);
      await registry.connect(developer).offerDeveloper(1, alice);
      await registry.connect(alice).acceptDeveloper(1);
      await registry.connect(alice).offerDeveloper(1, developer);
      await registry.connect(developer).acceptDeveloper(1);
      expect(await registry.isDeveloperOrOperator(1, bob)).to.equal(false);
    });
  });

  describe("setShares", () => {
    it("reverts for an unauthorized caller, or if the revenue shares do not add up to 100%", async () => {
      const { registry, developer } = await loadFixture(deployGames);
      await expect(registry.connect(developer).setShares(1, 2, 3))
        .to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized")
        .withArgs(developer);
      await expect(registry.setShares(65_535, 65_535, 65_535))
        .to.be.revertedWithCustomError(registry, "RevenueNotWhole")
        .withArgs(196_605, 10_000);
      await expect(registry.setShares(5_000, 2_000, 2_999))
        .to.be.revertedWithCustomError(registry, "RevenueNotWhole")
        .withArgs(9_999, 10_000);
    });

    it("applies new revenue shares only to games that are registered afterward", async () => {
      const { registry, manager, admin, rules, developer, alice } = await loadFixture(deployGames);
      await expect(registry.setShares(5_000, 4_000, 1_000))
        .to.emit(registry, "SharesSet")
        .withArgs(5_000, 4_000, 1_000);
      await registry.connect(alice).registerGame(await rules.getAddress(), 0, 1_000_000, "", 0);
      const { developerBps, stakersBps, treasuryBps } = SHARES;
      const before = [await developer.getAddress(), developerBps, stakersBps, treasuryBps];
      expect(await registry.sharesOf(1)).to.deep.equal(before);
      expect(await registry.sharesOf(2)).to.deep.equal([await alice.getAddress(), 5_000n, 4_000n, 1_000n]);
      await manager.revokeRole(PARAMETERS_ROLE, admin);
      await expect(registry.setShares(0, 10_000, 0)).to.be.revertedWithCustomError(
        registry,
        "AccessManagedUnauthorized",
      );
    });
  });

  it("reverts its getters with UnknownGame for an unregistered game ID", async () => {
    const { registry } = await loadFixture(deployGames);
    for (const name of ["gameOf", "rulesForNew", "sharesOf", "metadataOf"] as const) {
      for (const gameId of [0, 2]) {
        await expect(registry.getFunction(name)(gameId), name)
          .to.be.revertedWithCustomError(registry, "UnknownGame")
          .withArgs(gameId);
      }
    }
    expect(await registry.isDeveloperOrOperator(0, ZeroAddress)).to.equal(false);
  });

  it("has no payable function", async () => {
    const { registry } = await loadFixture(deployGames);
    const payable = registry.interface.fragments.filter(
      (fragment) => "payable" in fragment && fragment.payable === true,
    );
    expect(payable).to.deep.equal([]);
  });
});
