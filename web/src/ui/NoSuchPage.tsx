import { t } from "./language";

export function NoSuchPage() {
  return (
    <section>
      <h1>{t("There is no such page.")}</h1>
      <a class="button primary" href="/">
        {t("Choose a game")}
      </a>
    </section>
  );
}
