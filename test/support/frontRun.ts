import { network } from "hardhat";

/** Bytecode that uses up all the gas of any call, as an account can after an EIP-7702 delegation. */
export const GAS_BURNING_CODE = "0xfe";

/**
 * Runs `action` against the in-process chain. The first transaction whose calldata starts with `selector` waits until
 * `overtake` has finished, so the chain changes after its simulation and its gas estimate.
 *
 * @throws If `action` succeeds without sending such a transaction.
 */
export async function frontRun<Result>(
  selector: string,
  overtake: (transaction: { readonly to: string; readonly data: string }) => Promise<unknown>,
  action: () => Promise<Result>,
): Promise<Result> {
  const { provider } = network;
  const request = provider.request.bind(provider);
  const send = provider.send.bind(provider);
  let isWaiting = true;
  provider.request = async (args) => {
    const [transaction] = (args.params ?? []) as [{ to: string; data: string }];
    if (isWaiting && args.method === "eth_sendTransaction" && transaction.data.startsWith(selector)) {
      isWaiting = false;
      await overtake(transaction);
    }
    return request(args);
  };
  provider.send = (method, params = []) => provider.request({ method, params });
  try {
    const result = await action();
    if (isWaiting) throw new Error(`No transaction called ${selector}.`);
    return result;
  } finally {
    provider.request = request;
    provider.send = send;
  }
}
