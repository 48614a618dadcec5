import { RELAYER } from "../../../relayer/declaration";
import type { ExampleLayout } from "./exampleWriter";

export const RELAYER_EXAMPLE: ExampleLayout = {
  schema: RELAYER.settings,
  introduction:
    "Example relayer configuration that documents every setting of a validator. To generate a short file with only " +
    "the necessary settings, use the `relayer init` command. Add `--role deliverer` for a relayer that only delivers " +
    "messages.\n" +
    "A sequencer normally runs as part of a site, so its settings are in services/config.example.yaml. To run one in " +
    "a relayer instead, see docs/specification/relayer.md#sequencer-settings.\n" +
    'Commented-out keys show their default values, or an example if they start with "e.g.". Relative paths are ' +
    "resolved against this file's directory. The relayer does not start if a key is unknown or a value is invalid.\n" +
    "Paths that start with docs/ or services/ are in the folder of COS GameNet, which is node_modules/cos-gamenet if " +
    "you use its npm package.",
  parts: [{}],
  set: [
    "operator",
    "roles.attestor",
    "roles.deliverer",
    "send",
    "chains.name",
    "chains.deployment",
    "chains.rpcUrls",
    "chains.quorum",
    "chains.maxGasPriceGwei",
    "signer",
    "sender",
    "store",
    "api.host",
    "api.port",
    "api.publicUrl",
    "peers.fromRegistry",
  ],
  explainedKey: "signer",
  omitted: ["roles.sequencer", "rollup.sequencer", "chains.maxBlobGasPriceGwei"],
  moreEntries: {
    chains: [
      {
        name: "games",
        deployment: "deploy/deployments/custom.json",
        rpcUrls: [
          { url: "https://rpc.games.example", operator: "games-foundation" },
          { url: "https://games.provider.example", operator: "provider" },
        ],
        maxGasPriceGwei: 0.5,
      },
    ],
  },
};
