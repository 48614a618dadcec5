import { network } from "hardhat";
import { listenForRpc, type Listening } from "./loopback";

type Change = (method: string, result: unknown, params: readonly unknown[]) => unknown;

/** HTTP endpoint of Hardhat's in-process chain. */
export type InProcessEndpoint = Listening;

/** @param change What it answers instead of what the chain says and does; what it throws is answered as an error. */
export async function startInProcessEndpoint(change: Change = (_, result) => result): Promise<InProcessEndpoint> {
  return listenForRpc(async ({ method, params }) =>
    change(method, await network.provider.send(method, [...params]), params),
  );
}
