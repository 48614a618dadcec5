import { formatEther } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { isTestChain } from "../../protocol/chains";
import type { InitOptions } from "../../relayer/app/init/initOptions";
import { gasMoney, initialize, type Initializer } from "../../relayer/app/init/initialize";
import { sponsorSettings } from "../sponsor/sponsorConfig";

/** `site init`: see {@link initialize}. */
export function initSite(options: InitOptions, signal: AbortSignal): Promise<readonly string[]> {
  const prepare: Initializer["prepare"] = async ({ access, contracts, keyOf }) => {
    const view = access.views(ROLLUP, contracts.Rollup?.address as string, signal);
    const bond = await view("BOND");
    const [sequencer, sponsor] = [await keyOf("sequencer"), await keyOf("sponsor")];
    const isAdmitted = (await view("posterOf", sequencer.address)).sequencer;
    const { dailyGifts, maxFastWithdrawal } = sponsorSettings.parse({});
    const gifts = isTestChain(access.config.chainId) ? dailyGifts : 0n;
    return {
      settings: {
        web: { port: options.port, proxies: ["127.0.0.1"] },
        sequencer: { sender: sequencer.source },
        sponsor: { sender: sponsor.source },
      },
      funds: [
        { key: sequencer, wei: bond + gasMoney(access), use: `its bond of ${formatEther(bond)}, and gas` },
        {
          key: sponsor,
          wei: gifts + maxFastWithdrawal + gasMoney(access),
          use: "new players, fast withdrawals and gas",
        },
      ],
      steps: [
        ...(isAdmitted
          ? []
          : [
              `${sequencer.address} is not a sequencer yet. Ask a member of ROLLUP_ADMIN to admit it with ` +
                "setSequencer.",
            ]),
        "Start the site within four days, behind a reverse proxy with TLS (docs/guides/operate/host-site.md):\n" +
          `npm run site -- run --config ${options.config}`,
      ],
    };
  };
  const example = "services/config.example.yaml";
  return initialize({ name: "site", example, enrols: { key: "sequencer", as: "SEQUENCER" }, prepare }, options, signal);
}
