import { ZeroAddress, formatEther } from "ethers";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { BSC_CHAIN_ID, nativeSymbolOf } from "../../../protocol/chains";
import { parseAddress } from "../../../protocol/input/address";
import { configError, requireParsed } from "../../../runtime/config/settings";
import { documentLink, programCommand, taskCommand } from "../../../runtime/hints";
import { publicHttpUrl } from "../../config/valueSchemas";
import { keystoreVariables, shown, startStep, taskOptions } from "./commandText";
import type { InitKey } from "./initKey";
import type { RelayerInitOptions } from "./initOptions";
import { gasMoney, initialize, type Initializer } from "./initialize";
import { shellWord } from "../../../runtime/shellWord";
import { terminalPrompt } from "../../../runtime/secrets/passwordPrompt";
import { consentOf, type Consent } from "../keyConsent";

/** Gas that covers an owner's staking and registration transactions. */
const REGISTRATION_GAS = 1_500_000n;

type ValidatorOptions = RelayerInitOptions & { readonly publicUrl: string };

/** Sets up a validator's relayer with {@link initialize}. It creates the owner's key only on a test network. */
export async function initValidator(options: ValidatorOptions, signal: AbortSignal): Promise<readonly string[]> {
  const { publicUrl, port, config } = options;
  if (!publicHttpUrl.safeParse(publicUrl).success) {
    throw configError([
      "--public-url: Expected the http:// or https:// URL at which other relayers fetch this relayer's signatures. " +
        "It is published, so it must not contain a password.",
    ]);
  }
  const prepare: Initializer["prepare"] = async ({ access, contracts, keyOf }) => {
    const { chainId } = access.config;
    const given = givenOwner(options, chainId);
    const staking = contracts.NodeStaking?.address as string;
    const price = await access.view(NODE_STAKING, staking, "CORE_PRICE", [], signal);
    const owner = given === undefined ? await keyOf("owner") : { name: "owner", address: given };
    const signer = await keyOf("signer");
    const sender = await keyOf("sender");
    requireSeparateOwner(owner.address, [signer, sender]);
    const home = { chainId, registry: contracts.ValidatorRegistry?.address as string };
    const keyOptions = { prompt: terminalPrompt(), warn: () => undefined };
    const registration =
      "keystore" in owner
        ? [registerHere(options, owner, signer)]
        : registerElsewhere(options, await consentOf(signer, home, owner.address, keyOptions), owner.address);
    const stake = `${formatEther(price)} ${nativeSymbolOf(chainId)}`;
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
      steps: [...registration, startStep(config)],
    };
  };
  const addressOn = (chainId: bigint | undefined): string | undefined => givenOwner(options, chainId);
  const enrols = { key: "owner", as: "GENESIS_OPERATORS", addressOn };
  return initialize({ name: "relayer", enrols, prepare }, options, signal);
}

/** Returns the address in `--owner`. Throws CONFIG_INVALID if it is invalid, or missing on the mainnet. */
function givenOwner({ owner }: ValidatorOptions, chainId: bigint | undefined): string | undefined {
  if (owner === undefined && chainId !== BSC_CHAIN_ID) return undefined;
  if (owner === undefined) {
    throw configError([
      "--owner: The owner's key controls the collateral, so it is not created on a mainnet server. Pass the address " +
        "of an account in a hardware wallet or on another machine " +
        `(${documentLink("docs/guides/deploy/signing.md")}). If you already have an owner in keys/owner.json, pass ` +
        "its address, and move that file and its password off this machine.",
    ]);
  }
  const address = requireParsed("--owner", () => parseAddress(owner));
  if (address === ZeroAddress) throw configError(["--owner: Expected the address of the validator's owner account."]);
  return address;
}

function requireSeparateOwner(owner: string, keys: readonly InitKey[]): void {
  const same = keys.find(({ address }) => address === owner);
  if (same === undefined) return;
  throw configError([`--owner: ${owner} is this relayer's ${same.name}. Pass an account whose key is elsewhere.`]);
}

const registerCommand = (options: ValidatorOptions): string =>
  `${taskCommand("validator:register")} ${taskOptions(options)} --public-url ${shellWord(options.publicUrl)}`;

function registerHere(options: ValidatorOptions, owner: InitKey, signer: InitKey): string {
  const words = [
    keystoreVariables(owner),
    registerCommand(options),
    `--keystore ${shown(signer.keystore)}`,
    ...(signer.passwordFile === undefined ? [] : [`--password-file ${shown(signer.passwordFile)}`]),
  ];
  return `Stake and register as a validator, then move the owner's key off this machine:\n${words.join(" ")}`;
}

/** The registration task would measure the owner's machine, so `doctor` measures this one before anything is staked. */
const registerElsewhere = (options: ValidatorOptions, { signer, consent }: Consent, owner: string): string[] => [
  "Make sure that this machine passes the speed check. The checks of the registration cannot pass yet:\n" +
    `${programCommand("relayer", "doctor")} --config ${shellWord(options.config)}`,
  `Stake and register as a validator, on the machine that has the key of ${owner}. None of these values is secret:\n` +
    `${registerCommand(options)} --signer ${signer} --consent ${consent} --skip-speed-check`,
];
