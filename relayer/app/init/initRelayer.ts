import { formatEther } from "ethers";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { configError } from "../../../runtime/config/settings";
import { httpUrl } from "../../config/configSchema";
import type { InitOptions } from "./initOptions";
import { gasMoney, initialize, shown, taskOptions, type Initializer } from "./initialize";

/** Gas that covers an owner's pledge and registration. */
const REGISTRATION_GAS = 1_500_000n;

/** `relayer init`: see {@link initialize}. `publicUrl` is the public URL of this relayer. */
export async function initRelayer(
  options: InitOptions & { readonly publicUrl: string },
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { publicUrl, port, config } = options;
  if (!httpUrl.safeParse(publicUrl).success) {
    throw configError([
      "--public-url: give the public URL of this relayer, at which the others collect its signatures",
    ]);
  }
  const prepare: Initializer["prepare"] = async ({ access, contracts, keyOf }) => {
    const staking = contracts.NodeStaking?.address as string;
    const price = await access.view(NODE_STAKING, staking, "CORE_PRICE", [], signal);
    const [owner, signer, sender] = [await keyOf("owner"), await keyOf("signer"), await keyOf("sender")];
    const register = [
      `KEYSTORE=${shown(owner.keystore)}`,
      ...(owner.passwordFile === undefined ? [] : [`KEYSTORE_PASSWORD_FILE=${shown(owner.passwordFile)}`]),
      `npx hardhat validator:register ${taskOptions(options)} --public-url ${publicUrl} --keystore ${shown(signer.keystore)}`,
      ...(signer.passwordFile === undefined ? [] : [`--password-file ${shown(signer.passwordFile)}`]),
    ];
    const pledge = price + access.config.maxGasPrice * REGISTRATION_GAS;
    return {
      settings: {
        ...{ operator: "operator", send: true, roles: { attestor: true, deliverer: true } },
        ...{ signer: signer.source, sender: sender.source, store: { sqlite: "data/relayer.sqlite" } },
        api: { host: "127.0.0.1", port, publicUrl },
        peers: { fromRegistry: true },
      },
      funds: [
        { key: owner, wei: pledge, use: `a pledge of ${formatEther(price)} for two years` },
        { key: sender, wei: gasMoney(access), use: "gas" },
      ],
      steps: [
        `Pledge and register, then move the owner's key off this machine:\n${register.join(" ")}`,
        `Start it within four days, and check it:\nnpm run relayer -- run --config ${config}\n` +
          `npm run relayer -- doctor --config ${config}`,
      ],
    };
  };
  const [example, enrols] = ["relayer/config.example.yaml", { key: "owner", as: "GENESIS_OPERATORS" }];
  return initialize({ name: "relayer", example, enrols, prepare }, options, signal);
}
