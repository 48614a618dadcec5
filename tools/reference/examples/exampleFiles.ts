import { ExampleWriter } from "./exampleWriter";
import { RELAYER_EXAMPLE } from "./relayerExample";
import { SITE_EXAMPLE } from "./siteExample";

const LAYOUTS = { "relayer/config.example.yaml": RELAYER_EXAMPLE, "services/config.example.yaml": SITE_EXAMPLE };

/** Generates the example configuration files, by their paths in the repository. */
export const exampleFiles = (): ReadonlyMap<string, string> =>
  new Map(Object.entries(LAYOUTS).map(([path, layout]) => [path, new ExampleWriter(layout).text()]));
