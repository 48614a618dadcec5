import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    DistributionDeclared: "{issuer} declared a distribution for the future token {token}",
  } satisfies EventSentences),
  tokenSection: async () => (await import("./Distribution")).Distribution,
};
