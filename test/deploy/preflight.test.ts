import { expect } from "chai";
import { ethers } from "hardhat";
import { setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, id, type Provider, type Signer } from "ethers";
import { interfaceOf, type ArtifactSource } from "../../deploy/contracts";
import { CREATE2_PROXY } from "../../protocol/chains";
import { deploy, deployChain } from "../../deploy/deployment";
import { liveParameters, type DeploymentParameters } from "../../deploy/parameters";
import { create2Call, joinHex, saltOf } from "../../deploy/transactions/create2";
import { preflight, type Preflight } from "../../deploy/preflight";
import { createSafe } from "../../devnet/rehearsal/safe";
import { rejection } from "../support/expectError";
import { businessParameters, homeParameters, optionsFor, parts, testArtifacts } from "../support/scenes/deployment";
import { fundedAccount } from "../support/scenes/mainnet";

async function check(
  parameters: DeploymentParameters,
  choice: { readonly deployer?: Signer; readonly artifacts?: ArtifactSource } = {},
): Promise<Preflight> {
  const deployer = await (choice.deployer ?? (await parts()).deployer).getAddress();
  return preflight({
    deployer,
    provider: ethers.provider,
    parameters,
    artifacts: choice.artifacts ?? testArtifacts,
  });
}

const errorMessageOf = async (promise: Promise<unknown>): Promise<string> => (await rejection(promise)).message;

/** Contracts of which one has this many bytes of code. */
function grown(field: "bytecode" | "deployedBytecode", bytes: number): ArtifactSource {
  return async (name) => {
    const artifact = await testArtifacts(name);
    return name === "QSCFactory" ? { ...artifact, [field]: `0x${"01".repeat(bytes)}` } : artifact;
  };
}

/** Returns a provider for a chain on which every contract creation takes eight times as much gas. */
function repriced(blockGasLimit: bigint): Provider {
  const { provider } = ethers;
  const changes: Partial<Provider> = {
    estimateGas: async (request) => 8n * (await provider.estimateGas(request)),
    getBlock: async (tag) => Object.create(await provider.getBlock(tag), { gasLimit: { value: blockGasLimit } }),
  };
  return Object.assign(Object.create(provider), changes);
}

describe("preflight: checks before a deployment", () => {
  it("scales its gas estimate if contract creation costs more on the chain, and rejects a creation above the block gas limit", async () => {
    const parameters = await businessParameters();
    const { deployer } = await parts();
    const options = { deployer: await deployer.getAddress(), parameters, artifacts: testArtifacts };
    const { gas } = await preflight({ ...options, provider: repriced(100_000_000n) });
    expect(gas).to.be.at.least(7n * (await check(parameters)).gas);
    const message = await errorMessageOf(preflight({ ...options, provider: repriced(20_000_000n) }));
    expect(message).to.contain("at most 20000000");
  });

  it("estimates a home chain deployment's gas within 3%, and gives an upper bound below 1.5 times the gas used", async () => {
    // A live chain registers no samples.
    const home = await homeParameters();
    const parameters = { ...home, games: home.games && { ...home.games, samples: [] } };
    const { gas, expectedGas, missing, present } = await check(parameters);
    expect(present).to.deep.equal([]);
    let used = 0n;
    const observe = ({ gasUsed }: { readonly gasUsed?: bigint }): void => {
      used += gasUsed ?? 0n;
    };
    const { deploymentFile } = await deploy({ ...(await optionsFor(parameters)), observe });
    expect(missing).to.have.members(Object.keys(deploymentFile.contracts));
    expect(gas).to.be.at.least(used);
    expect(Number(gas) / Number(used)).to.be.below(1.5);
    expect(Number(expectedGas) / Number(used)).to.be.within(0.97, 1.03);
    const after = await check(parameters);
    expect(after).to.deep.include({ missing: [], present: missing, gas: 0n, expectedGas: 0n, cost: 0n });
  });

  it("estimates the gas of a remote chain deployment within 3%", async () => {
    const parameters = await businessParameters();
    const { expectedGas } = await check(parameters);
    let used = 0n;
    const observe = ({ gasUsed }: { readonly gasUsed?: bigint }): void => {
      used += gasUsed ?? 0n;
    };
    await deploy({ ...(await optionsFor(parameters)), observe });
    expect(Number(expectedGas) / Number(used)).to.be.within(0.97, 1.03);
  });

  it("includes the gas of the remaining configuration steps if all contracts already exist", async () => {
    const parameters = await businessParameters();
    await deployChain(await optionsFor(parameters));
    const { missing, gas } = await check(parameters);
    expect(missing).to.deep.equal([]);
    expect(gas).to.be.above(1_000_000n);
  });

  it("rejects a deployer whose balance is too low, and reports the balance [DEPLOY-5]", async () => {
    const deployer = new Wallet(id("a poor deployer"), ethers.provider);
    await setBalance(deployer.address, 1n);
    const message = await errorMessageOf(check(await businessParameters(), { deployer }));
    expect(message).to.contain("holds 0.000000000000000001 BNB").and.contain("Send it");
  });

  it("rejects a mismatched chain ID, and a multisig that is the deployer itself", async () => {
    expect(await errorMessageOf(check({ ...(await businessParameters()), chainId: 31_338n }))).to.contain("not 31338");
    const { deployer } = await parts();
    const own = { ...(await businessParameters()), multisig: await deployer.getAddress() };
    expect(await errorMessageOf(check(own))).to.match(/^MULTISIG: /);
  });

  it("rejects a multisig that is not a Safe on this chain, unless allowEoaMultisig is set", async () => {
    const parameters = await businessParameters({ allowEoaMultisig: false });
    expect(await errorMessageOf(check(parameters))).to.match(/^MULTISIG: On chain 31337, /);
    await check({ ...parameters, allowEoaMultisig: true });
    const { deployer } = await parts();
    await check({
      ...parameters,
      multisig: await createSafe(deployer),
      council: await createSafe(deployer, "council"),
    });
  });

  it("rejects an initial signer set that has expired or expires in over 7 days, unless the gateway is already deployed", async () => {
    const parameters = await businessParameters();
    const now = BigInt((await ethers.provider.getBlock("latest"))?.timestamp ?? 0);
    const until = (validUntil: bigint): DeploymentParameters => {
      return { ...parameters, genesis: { ...parameters.genesis, validUntil } };
    };
    expect(await errorMessageOf(check(until(now)))).to.match(/^GENESIS_VALID_UNTIL: .* is in the past/);
    expect(await errorMessageOf(check(until(now + 700_000n)))).to.match(
      /^GENESIS_VALID_UNTIL: .* more than 7 days ahead/,
    );
    const { genesis } = parameters;
    await deployChain(await optionsFor(parameters));
    await time.increaseTo(genesis.validUntil + 1n);
    expect((await check(parameters)).missing).to.deep.equal([]);
  });

  it("rejects a contract whose runtime code or creation code exceeds the EVM size limit", async () => {
    const parameters = await businessParameters();
    const artifacts = grown("deployedBytecode", 24_577);
    expect(await errorMessageOf(check(parameters, { artifacts }))).to.equal(
      "Cannot deploy: the code of QSCFactory has 24577 bytes, but the limit is 24576.",
    );
    const initCode = await errorMessageOf(check(parameters, { artifacts: grown("bytecode", 49_152) }));
    expect(initCode).to.contain("the creation code of QSCFactory");
  });

  it("applies the rules for a new live deployment only until its first contract exists", async () => {
    const deployer = await fundedAccount("a launching deployer");
    const account = (name: string): string => new Wallet(id(name)).address;
    const keys = ["MULTISIG", "GUARDIAN", "SECURITY_COUNCIL", "CONTRIBUTORS", "ADVISORS", "INVESTORS"];
    const live = liveParameters("bscTestnet", 97n, {
      ...Object.fromEntries(keys.map((key) => [key, account(key)])),
      ALLOW_EOA_MULTISIG: "true",
      GENESIS_OPERATORS: ["a", "b", "c", "d"].map(account).join(),
      COS_START: `${await time.latest()}`,
      ADMISSION_BPS: "5000",
      APPS: "none",
    });
    const parameters = { ...live, chainId: 31_337n };
    expect(await errorMessageOf(check(parameters, { deployer }))).to.match(/^ADMISSION_BPS: /);
    const { abi, bytecode } = await testArtifacts("AccessManager");
    const initCode = joinHex(bytecode, interfaceOf(abi).encodeDeploy([deployer.address]));
    await deployer.sendTransaction(create2Call(saltOf(parameters.salt, deployer.address, "AccessManager"), initCode));
    expect((await check(parameters, { deployer })).present).to.deep.equal(["AccessManager"]);
  });

  it("rejects a live chain that lacks the CREATE2 deployment proxy", async () => {
    const secret = new Wallet(id("a deployer"), ethers.provider);
    await setBalance(secret.address, 10n ** 20n);
    const multisig = new Wallet(id("multisig")).address;
    const guardian = new Wallet(id("guardian")).address;
    const parameters = { ...(await businessParameters()), live: true, multisig, guardian, council: multisig };
    const code = await ethers.provider.getCode(CREATE2_PROXY);
    await setCode(CREATE2_PROXY, "0x");
    const message = await errorMessageOf(check(parameters, { deployer: secret })).finally(() =>
      setCode(CREATE2_PROXY, code),
    );
    expect(message).to.contain(CREATE2_PROXY);
  });
});
