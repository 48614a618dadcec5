import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { id, parseEther, parseUnits, type Provider } from "ethers";
import { ethers } from "hardhat";
import { deploy } from "../../../../deploy/deployment";
import { connectContracts } from "../../../../deploy/deploymentFile/deployedContracts";
import { deriveTrialAccounts } from "../../../../deploy/trial/trialAccounts";
import { TRIAL_CHAIN_ID } from "../../../../deploy/trial/trialNetwork";
import { trialParameters } from "../../../../deploy/trial/trialParameters";
import { returnFunds } from "../../../../devnet/trial/endTrial";
import { prepareTestnet } from "../../../../devnet/trial/prepareTestnet";
import { fundAccounts } from "../../../../devnet/trial/trialFunds";
import { TrialSenders } from "../../../../devnet/trial/trialSenders";
import { registerValidator, type HomeContracts } from "../../../../devnet/trial/trialValidators";
import { namedWallet } from "../../../support/namedWallet";
import { homeParameters, optionsFor, testArtifacts } from "../../../support/scenes/deployment";
import type { Scenario } from "../../harness/scenario";
import { ProgramProvider } from "./programProvider";

// The trial's commands run only on BSC's testnet, so these scenarios call the functions that send for them.

const SENDING = {
  gasPrice: parseUnits("2", "gwei"),
  maxGasPrice: parseUnits("4", "gwei"),
  nonces: [],
  confirmations: 1,
  say: () => undefined,
};
const command = { line: "trial", identity: "trial" };
const accountsOn = (provider: Provider) => deriveTrialAccounts(id("a swept trial"), provider);

/** A trial's contracts on the tests' chain, where only the last validator still lacks its funds and its registration. */
async function almostStarted() {
  const accounts = accountsOn(ethers.provider);
  const { chainId, network, live, confirmations, pollMs, salt } = await homeParameters();
  const trial = trialParameters(TRIAL_CHAIN_ID, accounts, await time.latest());
  const parameters = { ...trial, chainId, network, live, confirmations, pollMs, salt, apps: {} };
  const deployment = await deploy(await optionsFor(parameters));
  await setBalance(accounts.deployer.address, parseEther("100"));
  const validators = accounts.validators.slice(0, -1);
  const senders = new TrialSenders({ ...SENDING, command });
  for (const wallet of [accounts.deployer, ...validators.map(({ owner }) => owner)]) await senders.open(wallet);
  await fundAccounts({ ...accounts, validators }, senders, false);
  for (const validator of validators) await registerValidator(deployment as HomeContracts, validator, senders);
  return deployment.deploymentFile;
}

export const TRIAL_COMMANDS: readonly Scenario[] = [
  {
    command: "trial",
    async prepare() {
      const deploymentFile = await loadFixture(almostStarted);
      return {
        async run(program) {
          const provider = new ProgramProvider(program);
          const accounts = accountsOn(provider);
          const contracts = (await connectContracts(deploymentFile, provider, testArtifacts)) as HomeContracts;
          const validators = accounts.validators.slice(-1);
          await prepareTestnet(
            contracts,
            { ...accounts, validators },
            new TrialSenders({ ...SENDING, command }),
            false,
          );
        },
      };
    },
  },
  {
    command: "trial end",
    async prepare() {
      await loadFixture(almostStarted);
      return {
        run(program) {
          const { deployer, multisig } = accountsOn(new ProgramProvider(program));
          return returnFunds([deployer, multisig], namedWallet("a trial's user").address, SENDING);
        },
      };
    },
  },
];
