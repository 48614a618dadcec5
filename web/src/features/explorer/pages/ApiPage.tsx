import { useSignal } from "@preact/signals";
import { server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { ask } from "../../../../../sdk/site/server";
import { Title } from "../../../ui/parts";
import { ActionForm } from "../../../chain/useAction";
import { Staleness } from "../parts";
import { rich, t } from "../../../ui/language";
import { shorten } from "../../../../../protocol/shorten";
import { cleanText } from "../../../../../protocol/input/text";

const SHOWN_CHARACTERS = 20_000;

/** The fields of an OpenAPI operation that this page shows. */
interface Operation {
  readonly summary: string;
  readonly parameters: readonly {
    readonly name: string;
    readonly in: string;
    readonly required?: boolean;
    readonly schema: { readonly description?: string };
  }[];
}

export function ApiPage() {
  const query = useCachedQuery("openapi", () =>
    ask<{ readonly paths: Record<string, { readonly get?: Operation }> }>(server, "/openapi.json"),
  );
  const paths = Object.entries(query.value?.paths ?? {}).filter(([path]) => /^\/api\/(?!stream)/.test(path));
  return (
    <>
      <Title text={t("API")} />
      <p>
        {rich(
          "Everything in the explorer is available through the API, with no API key. {code} streams new events, and {link} describes every response.",
          {
            code: <code>/api/stream</code>,
            link: (
              <a href="/openapi.json" target="_blank" translate={false}>
                openapi.json
              </a>
            ),
          },
        )}
      </p>
      <Staleness of={query} />
      {paths.map(([path, { get }]) => get && <Route key={path} path={path} {...get} />)}
    </>
  );
}

function Route({ path, summary, parameters }: Operation & { readonly path: string }) {
  const values = useSignal<Readonly<Record<string, string>>>({});
  const reply = useSignal("");
  const given = parameters.flatMap((each) => (each.in === "query" && values.value[each.name] ? [each.name] : []));
  const query = new URLSearchParams(given.map((name) => [name, values.value[name] ?? ""]));
  const filled = path.replace(
    /\{(\w+)\}/g,
    (whole, name: string) => encodeURIComponent(values.value[name] ?? "") || whole,
  );
  const url = given.length === 0 ? filled : `${filled}?${query}`;
  const send = async (): Promise<void> => {
    const response = await fetch(url);
    reply.value = `${response.status}\n${shorten(JSON.stringify(await response.json(), undefined, 2), SHOWN_CHARACTERS)}`;
  };
  return (
    <details class="route">
      <summary lang="en">
        <code>{path}</code> <span class="muted">{summary}</span>
      </summary>
      <ActionForm label={t("Try it")} action={send}>
        {parameters
          .filter(({ name }) => name !== "format")
          .map(({ name, required, schema }) => (
            <label key={name} lang="en">
              {name} <small>{schema.description}</small>
              <input
                required={required}
                onInput={({ currentTarget }) => {
                  values.value = { ...values.value, [name]: cleanText(currentTarget.value) };
                }}
              />
            </label>
          ))}
        <p>
          <code>{location.origin + url}</code>
        </p>
      </ActionForm>
      {reply.value !== "" && <pre tabIndex={0}>{reply.value}</pre>}
    </details>
  );
}
