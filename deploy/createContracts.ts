import { keccak256, type TransactionReceipt } from "ethers";
import { interfaceOf, type ContractName } from "./contracts";
import { create2Address, create2Call, ensureCreate2Proxy, saltOf, joinHex } from "./transactions/create2";
import { creationsOf } from "./creations";
import { DeploymentError } from "./deploymentError";
import { serializeArgs, type ContractDeployment } from "./deploymentFile/deploymentFile";
import { hexToBytes } from "../protocol/hex";
import { parseRevert, revertData } from "../protocol/revertData";
import { SAMPLE_CALL_GAS } from "../protocol/game/sampleCallGas";
import type { Run } from "./deploymentRun";

/** Deploys each contract that is missing from the deployment file, and adds it to the file. */
export async function createContracts(run: Run): Promise<void> {
  const { parameters } = run.options;
  const creations = creationsOf(parameters, run.deployer, run.artifacts);
  const omitted = Object.keys(run.deploymentFile.contracts).filter(
    (name) => !creations.some((each) => each.name === name),
  );
  if (omitted.length > 0) {
    throw new DeploymentError(
      `These settings leave out contracts that are already deployed: ${omitted.join(", ")}. ` +
        "Restore the original settings, such as APPS, because a deployed contract cannot be removed.",
    );
  }
  const samples: readonly ContractName[] = parameters.games?.samples ?? [];
  const lastSample = creations.findLast(({ name }) => samples.includes(name))?.name;

  let hasProxy = false;
  const addresses: Partial<Record<ContractName, string>> = {};
  for (const { name, args } of creations) {
    const values = await args(addresses);
    const initCode = await initCodeOf(run, name, values);
    const address = create2Address(saltOf(parameters.salt, run.deployer, name), initCode);
    addresses[name] = address;
    const recorded = run.deploymentFile.contracts[name];
    if (recorded !== undefined && recorded.address !== address) {
      const changed = await changedArguments(run, name, recorded.args, values);
      throw new DeploymentError(
        `${name} is recorded at ${recorded.address}, but the current parameters, code and deployer would ` +
          `deploy it at ${address}` +
          `${changed.map((each) => `, ${each}`).join("")}. Restore the original parameters, code and deployer. ` +
          "To start a separate deployment instead, set DEPLOYMENT_SALT and remove the deployment file.",
      );
    }
    if (recorded === undefined) {
      if (!hasProxy && run.options.stopBefore === undefined) {
        await ensureCreate2Proxy(run.options.signer, run.provider, parameters.live);
      }
      hasProxy = true;
      await create(run, name, address, values, initCode);
    } else {
      await run.observe({ step: `create ${name}`, phase: "done" });
    }
    // The sample games of a local chain must get the first game IDs, before an application registers a game.
    if (name === lastSample) await registerSamples(run);
  }
}

/** Describes each constructor argument whose value in the deployment file differs from its current value. */
async function changedArguments(
  run: Run,
  name: ContractName,
  recorded: readonly unknown[],
  values: readonly unknown[],
): Promise<readonly string[]> {
  const { inputs } = interfaceOf((await run.artifacts(name)).abi).deploy;
  const [before, now] = [recorded, serializeArgs(values)].map((args) => args.map((arg) => JSON.stringify(arg)));
  return inputs.flatMap(({ name: argument }, i) =>
    before?.[i] === now?.[i] ? [] : [`created with ${argument} ${before?.[i]} and not ${now?.[i]}`],
  );
}

/** Registers the sample games on a local chain, with the deployer as their developer. */
async function registerSamples(run: Run): Promise<void> {
  for (const [index, name] of (run.options.parameters.games?.samples ?? []).entries()) {
    const step = `register ${name}`;
    const registry = await run.contract("GameRegistry");
    if ((await registry.gameCount()) > index) {
      await run.observe({ step, phase: "done" });
      continue;
    }
    const rules = run.deploymentFile.contracts[name]?.address ?? "";
    const uri = `data:application/json,${encodeURIComponent(JSON.stringify({ name }))}`;
    const gas = SAMPLE_CALL_GAS[name];
    const data = registry.interface.encodeFunctionData("registerGame", [rules, 0, gas, uri, index + 1]);
    await run.send(step, { to: await registry.getAddress(), data });
  }
}

async function create(
  run: Run,
  name: ContractName,
  address: string,
  args: readonly unknown[],
  initCode: string,
): Promise<void> {
  const step = `create ${name}`;
  const { parameters } = run.options;
  let receipt: TransactionReceipt | undefined;
  if ((await run.provider.getCode(address)) === "0x") {
    await begin(run);
    if (run.options.skipsSimulation !== true) await rehearse(run, name, initCode);
    const call = create2Call(saltOf(parameters.salt, run.deployer, name), initCode);
    // A concurrent run may deploy the contract first. That is safe, because CREATE2 ties the address to the code.
    receipt = await run.send(step, call, async () => (await run.provider.getCode(address)) !== "0x");
  }
  const code = await run.provider.getCode(address);
  if (code === "0x") {
    throw new DeploymentError(`${name} was not created at ${address}. Check transaction ${receipt?.hash}.`);
  }
  const created: ContractDeployment = {
    address,
    block: receipt?.blockNumber ?? (await creationBlock(run, address)),
    ...(receipt === undefined ? {} : { transaction: receipt.hash }),
    args: serializeArgs(args),
    codeHash: keccak256(hexToBytes(code)),
    ...(await run.options.origin?.(name)),
  };
  await run.save({ ...run.deploymentFile, contracts: { ...run.deploymentFile.contracts, [name]: created } });
  await run.observe({ step, phase: "recorded" });
}

/** Saves the current block before the first transaction, so that a resumed run knows where to start searching. */
async function begin(run: Run): Promise<void> {
  const { begun, contracts } = run.deploymentFile;
  if (begun !== undefined || Object.keys(contracts).length > 0) return;
  await run.save({ ...run.deploymentFile, begun: await run.provider.getBlockNumber() });
}

/** The CREATE2 proxy hides a constructor's revert reason, so simulate a direct deployment to get it. */
async function rehearse(run: Run, name: ContractName, initCode: string): Promise<void> {
  try {
    await run.provider.call({ from: run.deployer, data: initCode });
  } catch (cause) {
    const data = revertData(cause);
    const { abi } = await run.artifacts(name);
    const known = data === undefined ? null : parseRevert(interfaceOf(abi), data);
    const reason = known === null ? (cause as Error).message : `${known.name}(${known.args.join(", ")})`;
    throw new DeploymentError(`The constructor of ${name} reverts with these parameters: ${reason}`, { cause });
  }
}

/**
 * Finds the first block with code at `address` by binary search, for a contract missing from the deployment file.
 * If the RPC endpoint has pruned that state, as public BSC endpoints do, falls back to an earlier contract's block.
 */
async function creationBlock(run: Run, address: string): Promise<number> {
  const { begun, contracts } = run.deploymentFile;
  const known = [begun, ...Object.values(contracts).map(({ block }) => block)].filter((block) => block !== undefined);
  const floor = known.length === 0 ? undefined : Math.max(...known);
  let without = (floor ?? 0) - 1;
  let has = await run.provider.getBlockNumber();
  try {
    while (has - without > 1) {
      const middle = Math.floor((without + has) / 2);
      if ((await run.provider.getCode(address, middle)) === "0x") without = middle;
      else has = middle;
    }
  } catch {
    if (floor !== undefined) return floor;
    // The RPC endpoint has pruned old state, so the search would only find the oldest block that it still serves.
    throw new DeploymentError(
      `A contract exists at ${address}, but this RPC endpoint cannot find the block that created it. ` +
        "Restore the deployment file, or use an archive node.",
    );
  }
  return has;
}

async function initCodeOf(run: Run, name: ContractName, args: readonly unknown[]): Promise<string> {
  const { abi, bytecode } = await run.artifacts(name);
  return joinHex(bytecode, interfaceOf(abi).encodeDeploy(args));
}
