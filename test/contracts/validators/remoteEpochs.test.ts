import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { Wallet } from "ethers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import type { Rotation, Target } from "../../../protocol/crosschain/header";
import type { Gateway } from "../../../typechain-types";
import {
  MIN_SIGNERS,
  OVERLAP,
  ROTATION_DELAY,
  RemoteChain,
  deploy,
  signRotation,
  signerWallets,
} from "../../support/contracts/crosschain";
import { claim, deployRegistry, messagesEvidence, now, register } from "../../support/contracts/validators";
import { scaled } from "../../support/operationCount";

/** Time between two polls: shorter than the overlap, as for relayers. */
const STEP = OVERLAP / 2n;
/** The duration of the test, in rotation delays. */
const ROTATIONS = scaled(6n, 12n);

describe("Gateway: a remote gateway that is two epochs behind", () => {
  it("has its messages accepted again within three rotation delays, even if a validator changes its key every epoch", async () => {
    const fixture = await deployRegistry({ genesis: 6 });
    const { registry, slashing, gateway, members, manager, home } = fixture;
    for (const member of members) await register(registry, member);
    await registry.publishEpoch();
    const keys = new Map(members.map(({ key }) => [key.address, key]));
    const rotationTo = async (epoch: bigint): Promise<Rotation> => {
      const { validUntil, signers } = await registry.epochRecord(epoch);
      return { epoch, validUntil, signers: [...signers] };
    };
    const walletsOf = async (epoch: bigint): Promise<Wallet[]> =>
      (await rotationTo(epoch)).signers.map((signer) => keys.get(signer)!);

    const changing = members[5]!;
    const changeKey = async (): Promise<void> => {
      const key = signerWallets(1, `key ${keys.size}`)[0]!;
      keys.set(key.address, key);
      await registry.connect(changing.account).setSigner(key.address, await claim(registry, changing.address, key));
    };

    await changeKey();
    await time.increaseTo(await registry.publishableFrom());
    const parameters = [await manager.getAddress(), MIN_SIGNERS, ROTATION_DELAY, OVERLAP, await rotationTo(1n)];
    const elsewhere = await deploy<Gateway>("Gateway", parameters);
    const target: Target = { chainId: home.chainId, gateway: await elsewhere.getAddress() };
    let openFrom = (await now()) + ROTATION_DELAY;
    await registry.publishEpoch();
    await slashing.proveMessages(...messagesEvidence(members[0]!.key));
    await registry.publishEpoch();
    await changeKey();

    /** Installs one epoch after another: the relayer chooses the order, and even the slowest must suffice. */
    const follow = async (): Promise<void> => {
      const epoch = await elsewhere.currentEpoch();
      if (epoch === (await gateway.currentEpoch()) || (await now()) < openFrom) return;
      const rotation = await rotationTo(epoch + 1n);
      const { signers, signatures } = signRotation(await walletsOf(epoch), rotation, target);
      await elsewhere.rotate({ ...rotation, signers: [...rotation.signers] }, signers, signatures);
      openFrom = (await now()) + ROTATION_DELAY;
    };

    const remote = new RemoteChain(home);
    remote.send({ recipient: changing.payout });
    const start = await now();
    const rejected: bigint[] = [];
    while ((await now()) < start + ROTATIONS * ROTATION_DELAY) {
      await time.increase(STEP);
      if ((await now()) >= (await registry.publishableFrom())) {
        await registry.publishEpoch();
        await changeKey();
      }
      await follow();
      const epoch = await elsewhere.currentEpoch();
      const delivery = remote.delivery(await walletsOf(epoch), { header: remote.header({ epoch }) });
      const taken = await gateway.deliver.staticCall(encodeDelivery(delivery)).then(
        () => true,
        () => false,
      );
      if (!taken) rejected.push((await now()) - start);
    }
    // The gateway was behind, and catches up within three rotations.
    expect(rejected).to.not.deep.equal([]);
    expect(rejected.filter((after) => after > 3n * ROTATION_DELAY + STEP)).to.deep.equal([]);
    expect(await gateway.currentEpoch()).to.be.greaterThan(ROTATIONS / 2n);
  });
});
