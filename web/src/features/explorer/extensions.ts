import { signal } from "@preact/signals";
import { deployedApps } from "../../chain/deployedApps";
import { installedApps, type WebApp } from "../../chain/webApps";

/**
 * Starts loading one kind of extension from every application, and returns a function that lists the loaded extensions
 * of the deployed applications. A component that calls that function re-renders when an extension has loaded. If one
 * fails to load, the page shows the raw data that the extension would have explained.
 */
export function loadExtensions<Extension>(
  load: (app: WebApp) => Promise<Extension> | undefined,
): () => readonly Extension[] {
  const loaded = signal<ReadonlyMap<WebApp, Extension>>(new Map());
  for (const app of installedApps()) {
    load(app)?.then(
      (extension) => {
        loaded.value = new Map(loaded.peek()).set(app, extension);
      },
      (error: unknown) => console.error(error),
    );
  }
  return () => deployedApps().flatMap((app) => loaded.value.get(app) ?? []);
}
