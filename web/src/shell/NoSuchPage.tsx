export function NoSuchPage() {
  return (
    <section class="notice">
      <h1>There is no such page.</h1>
      <a class="button primary" href="/">
        Choose a game
      </a>
    </section>
  );
}
