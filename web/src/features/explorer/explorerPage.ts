import type { LoadPage } from "../../chain/webApps";

/** Returns a loader that shows a page inside the explorer's frame. */
export const explorerPage =
  (load: LoadPage): LoadPage =>
  async () => {
    const [{ inExplorer }, Page] = await Promise.all([import("./ExplorerFrame"), load()]);
    return inExplorer(Page);
  };
