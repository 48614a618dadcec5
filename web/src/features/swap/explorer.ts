import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    Swapped: "{amountIn_tokenIn} was swapped for {amountOut_tokenOut}, sent to {to}",
  } satisfies EventSentences),
};
