import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { formatEther } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { isTestChain } from "../../protocol/chains";
import type { InitOptions } from "../../relayer/app/init/initOptions";
import { gasMoney, initialize, type Initializer } from "../../relayer/app/init/initialize";
import { configError } from "../../runtime/config/settings";
import { documentLink, programCommand } from "../../runtime/hints";
import { loadTokenSecret } from "../../runtime/http/tokens";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { proxySettings } from "../proxy/proxyConfig";
import { sponsorSettings } from "../sponsor/sponsorConfig";
import { cleanText } from "../../protocol/input/text";

/** These paths are relative to the configuration file. The proxy's systemd unit and container mount them. */
const TOKEN_SECRET_FILE = "keys/token-secret";
const PROXY_DIRECTORY = "data/site/proxy";

export interface SiteInitOptions extends InitOptions {
  /** The host of `origin`, with a port unless that is 443. It is required once the contracts are deployed. */
  readonly domain?: string;
  /** The host of `filesOrigin`. */
  readonly filesDomain?: string;
  /** The contact address for the certificate authority. */
  readonly email?: string;
}

/** `site init`: see {@link initialize}. */
export function initSite(options: SiteInitOptions, signal: AbortSignal): Promise<readonly string[]> {
  const edge = edgeSettings(options);
  const prepare: Initializer["prepare"] = async ({ access, contracts, keyOf }) => {
    if (options.domain === undefined) {
      throw configError([
        "--domain: a site needs the domain at which players reach it. Run this command again with an option such as " +
          "--domain play.example.",
      ]);
    }
    const view = access.views(ROLLUP, contracts.Rollup?.address as string, signal);
    const bond = await view("BOND");
    const sequencer = await keyOf("sequencer");
    const codeProblem = await access.posterCodeProblem(sequencer.address, signal);
    if (codeProblem !== undefined) throw configError([`sequencer key: ${codeProblem}`]);
    const sponsor = await keyOf("sponsor");
    const keeper = await keyOf("keeper");
    const isAdmitted = (await view("posterOf", sequencer.address)).sequencer;
    const { dailyGifts, maxFastWithdrawal } = sponsorSettings.parse({});
    const gifts = isTestChain(access.config.chainId) ? dailyGifts : 0n;
    loadTokenSecret(join(dirname(options.config), TOKEN_SECRET_FILE));
    const proxyDirectory = join(dirname(options.config), PROXY_DIRECTORY);
    keepOutOfGit(proxyDirectory, 0o700);
    mkdirSync(proxyDirectory, { recursive: true, mode: 0o700 });
    return {
      settings: {
        ...edge,
        web: { port: options.port, proxies: ["127.0.0.1"] },
        sequencer: { sender: sequencer.source },
        sponsor: { sender: sponsor.source },
        keeper: { sender: keeper.source },
      },
      funds: [
        { key: sequencer, wei: bond + gasMoney(access), use: `its bond of ${formatEther(bond)}, and gas` },
        {
          key: sponsor,
          wei: gifts + maxFastWithdrawal + gasMoney(access),
          use: "new players, fast withdrawals and gas",
        },
        { key: keeper, wei: gasMoney(access), use: "the gas of forwarding game revenue" },
      ],
      steps: [
        ...(isAdmitted
          ? []
          : [
              `${sequencer.address} is not a sequencer yet. Ask a member of ROLLUP_ADMIN to admit it with ` +
                "setSequencer.",
            ]),
        "Start the reverse proxy, which accepts the terms of Let's Encrypt on your behalf to obtain a certificate:\n" +
          `${programCommand("site", "proxy")} --config ${options.config}`,
        `Start the site within four days (${documentLink("docs/guides/operate/host-site.md")}):\n` +
          `${programCommand("site", "run")} --config ${options.config}`,
      ],
    };
  };
  return initialize({ name: "site", enrols: { key: "sequencer", as: "SEQUENCER" }, prepare }, options, signal);
}

/**
 * Returns the settings of the origins, the reverse proxy and its ACME client.
 * @throws CONFIG_INVALID if a domain or the email address is malformed.
 */
export function edgeSettings({ domain, filesDomain, email }: Partial<SiteInitOptions>): object {
  if (email !== undefined && !proxySettings.safeParse({ acme: { email } }).success) {
    throw configError(["--email: expected an email address."]);
  }
  return {
    ...(domain !== undefined && { origin: originOf("--domain", domain) }),
    ...(filesDomain !== undefined && { filesOrigin: originOf("--files-domain", filesDomain) }),
    tokenSecretFile: TOKEN_SECRET_FILE,
    proxy: { acme: { ...(email !== undefined && { email }), server: proxySettings.parse({}).acme.server } },
  };
}

function originOf(option: string, typed: string): string {
  const host = cleanText(typed);
  const url = /^\w[\w.-]*(:\d+)?$/.test(host) ? URL.parse(`https://${host}`) : null;
  if (url === null) throw configError([`${option}: expected a domain name such as play.example, without https://.`]);
  return url.origin;
}
