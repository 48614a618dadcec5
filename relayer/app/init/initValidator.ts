import { formatEther } from "ethers";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { nativeSymbolOf } from "../../../protocol/chains";
import { configError } from "../../../runtime/config/settings";
import { taskCommand } from "../../../runtime/hints";
import { publicHttpUrl } from "../../config/configSchema";
import { keystoreVariables, shown, startStep, taskOptions } from "./commandText";
import type { InitOptions } from "./initOptions";
import { gasMoney, initialize, type Initializer } from "./initialize";
import { shellWord } from "../../../runtime/shellWord";

/** Gas that covers an owner's staking and registration transactions. */
const REGISTRATION_GAS = 1_500_000n;

/** Sets up a validator's relayer with {@link initialize}. `publicUrl` is the URL at which peers can reach it. */
export async function initValidator(
  options: InitOptions & { readonly publicUrl: string },
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { publicUrl, port, config } = options;
  if (!publicHttpUrl.safeParse(publicUrl).success) {
    throw configError([
      "--public-url: Expected the http:// or https:// URL at which other relayers fetch this relayer's signatures. " +
        "It is published, so it must not contain a password.",
    ]);
  }
  const prepare: Initializer["prepare"] = async ({ access, contracts, keyOf }) => {
    const staking = contracts.NodeStaking?.address as string;
    const price = await access.view(NODE_STAKING, staking, "CORE_PRICE", [], signal);
    const owner = await keyOf("owner");
    const signer = await keyOf("signer");
    const sender = await keyOf("sender");
    const register = [
      keystoreVariables(owner),
      `${taskCommand("validator:register")} ${taskOptions(options)} --public-url ${shellWord(publicUrl)}`,
      `--keystore ${shown(signer.keystore)}`,
      ...(signer.passwordFile === undefined ? [] : [`--password-file ${shown(signer.passwordFile)}`]),
    ];
    const stake = `${formatEther(price)} ${nativeSymbolOf(access.config.chainId)}`;
    const stakeAndGas = price + access.config.maxGasPrice * REGISTRATION_GAS;
    return {
      settings: {
        operator: "operator",
        send: true,
        roles: { attestor: true, deliverer: true },
        signer: signer.source,
        sender: sender.source,
        store: { sqlite: "data/relayer.sqlite" },
        // Only a reverse proxy on this machine can reach that address. Without trusting it, all peers and strangers
        // would share one rate limit.
        api: { host: "127.0.0.1", port, publicUrl, proxies: ["127.0.0.1"] },
        peers: { fromRegistry: true },
      },
      funds: [
        { key: owner, wei: stakeAndGas, use: `a stake of ${stake}, locked for two years, plus gas` },
        { key: sender, wei: gasMoney(access), use: "gas" },
      ],
      steps: [
        `Stake and register as a validator, then move the owner's key off this machine:\n${register.join(" ")}`,
        startStep(config),
      ],
    };
  };
  const enrols = { key: "owner", as: "GENESIS_OPERATORS" };
  return initialize({ name: "relayer", enrols, prepare }, options, signal);
}
