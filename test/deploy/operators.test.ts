import { expect } from "chai";
import { Transaction, Wallet, recoverAddress } from "ethers";
import { ethers } from "hardhat";
import { consentOf, registerOperator } from "../../deploy/operators";
import { keyWithConsent } from "../../tasks/validator/registry";
import { startUnreliableEndpoint, type UnreliableEndpoint } from "../support/endpoints/unreliableEndpoint";
import { errorOf } from "../support/expectError";
import { attesters, deployHome, parts } from "../support/scenes/deployment";

const GAS_PRICE = 5_000_000_000n;

async function scene() {
  const deployment = await deployHome();
  const operator = (await parts()).operators[0]!;
  const registration = { operator, attester: attesters()[0]!, publicUrl: "https://example.org" };
  return { deployment, operator, registration };
}

describe("registerOperator", () => {
  it("reuses the core node if it was interrupted between staking and registering", async () => {
    const { deployment, operator, registration } = await scene();
    let transactions = 0;
    const fees = async () => {
      if (++transactions === 2) throw new Error("the machine stopped");
      return { gasPrice: GAS_PRICE };
    };
    const stopped = await errorOf(registerOperator(deployment, registration, { fees }), Error);
    expect(stopped.message).to.equal("the machine stopped");
    const staked = await deployment.nodeStaking!.lastPosition();
    await registerOperator(deployment, registration);
    expect(await deployment.nodeStaking!.lastPosition()).to.equal(staked);
    expect(await deployment.nodeStaking!.boundPosition(operator)).to.equal(staked);
  });

  it("offers the given fees, and sends nothing once the operator is registered", async () => {
    const { deployment, operator, registration } = await scene();
    await registerOperator(deployment, registration, { fees: async () => ({ gasPrice: GAS_PRICE }) });
    const block = await ethers.provider.getBlock("latest");
    expect((await block!.getTransaction(0)).gasPrice).to.equal(GAS_PRICE);
    const nonce = await operator.getNonce();
    await registerOperator(deployment, registration);
    expect(await operator.getNonce()).to.equal(nonce);
  });
});

describe("A signing key's consent, if the RPC endpoint returns the hash of a mainnet transaction as the digest", () => {
  const { unsignedHash } = Transaction.from({ chainId: 56n, to: Wallet.createRandom().address, value: 1n });
  const key = Wallet.createRandom();
  const operator = Wallet.createRandom().address;
  let endpoint: UnreliableEndpoint;
  before(async () => {
    endpoint = await startUnreliableEndpoint();
    endpoint.inject("eth_call", async () => unsignedHash, Infinity);
  });
  after(() => endpoint.stop());

  async function connectRegistry() {
    const registry = (await deployHome()).validatorRegistry!;
    const digest = await registry.signerClaimDigest(operator, key.address);
    return { registry: registry.connect(endpoint.provider), digest };
  }

  it("signs the registry's real digest, and not that transaction", async () => {
    const { registry, digest } = await connectRegistry();
    const consent = await consentOf(registry, operator, key);
    expect(recoverAddress(unsignedHash, consent)).not.to.equal(key.address);
    expect(recoverAddress(digest, consent)).to.equal(key.address);
  });

  it("asks the owner of an external key to sign the real digest", async () => {
    const { registry, digest } = await connectRegistry();
    const { message } = await errorOf(keyWithConsent(registry, operator, { signer: key.address }), Error);
    expect(message).to.contain(digest).and.not.contain(unsignedHash);
  });
});
