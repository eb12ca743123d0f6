// A tour or sandbox inside a lesson runs in a frame, which tools/student/book/book.js sizes for us.

/** The book also asks for the height, in case we have loaded first. */
export function reportHeightToBook() {
  const report = () => parent.postMessage({ height: document.body.offsetHeight }, '*');

  new ResizeObserver(report).observe(document.body);
  addEventListener('message', ({ data }) => {
    if (data === 'height') report();
  });
}
