import { t } from "./language";

export function NoSuchPage({ title = t("Page not found") }: { readonly title?: string }) {
  return (
    <section>
      <h1>{title}</h1>
      <a class="button primary" href="/">
        {t("Choose a game")}
      </a>
    </section>
  );
}
