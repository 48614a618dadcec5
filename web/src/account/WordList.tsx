/** The twelve recovery words. Translated ones would open nothing. */
export function WordList({ words }: { readonly words: string }) {
  return (
    <ol class="word-list" translate={false} lang="en">
      {words.split(" ").map((word, index) => (
        <li key={index}>{word}</li>
      ))}
    </ol>
  );
}
