// The figures of this page. Each is a <hashslot-player>, which has the methods and events of a <video>.

// The second figure: the button works once there is something to mend.
const partition = document.getElementById('partition');
const heal = document.getElementById('heal');
const news = document.getElementById('news');

partition.addEventListener('ready', () => {
  heal.disabled = true;
});
partition.addEventListener('note', ({ detail }) => {
  if (detail.type === 'promoted') {
    news.textContent = `${detail.process} has taken over. n1 does not know it.`;
    heal.disabled = false;
  }
  if (detail.type === 'demoted') news.textContent = `${detail.process} is a replica now.`;
});
heal.addEventListener('click', async () => {
  heal.disabled = true;
  partition.scrollIntoView({ block: 'nearest' }); // a figure that is out of sight sleeps
  await partition.act('heal');
  await partition.play();
});

// The third figure: n1 dies after 2 seconds and is started again after 12. Scrolling moves between the steps.
const walk = document.getElementById('walk');
const steps = [...document.querySelectorAll('[data-at]')];
const calm = matchMedia('(prefers-reduced-motion: reduce)');

/** The simulated time for the present scroll position. It rests at each step, and moves between two of them. */
function timeToShow() {
  const line = innerHeight * (innerWidth < 1060 ? 0.8 : 0.5);
  const middles = steps.map((step) => {
    const { top, height } = step.getBoundingClientRect();
    return top + height / 2;
  });
  const next = middles.findIndex((middle) => middle > line);
  const times = steps.map((step) => Number(step.dataset.at));
  if (next === 0) return times[0];
  if (next < 0) return times.at(-1);
  const way = (line - middles[next - 1]) / (middles[next] - middles[next - 1]);
  const share = calm.matches ? Math.round(way) : Math.min(1, Math.max(0, (way - 0.3) / 0.4));
  return times[next - 1] + share * (times[next] - times[next - 1]);
}

let shown = null;
function follow() {
  const time = timeToShow();
  if (time === shown) return;
  shown = time;
  walk.currentTime = time;
  for (const step of steps) step.classList.toggle('current', Number(step.dataset.at) === time);
}

walk.addEventListener(
  'ready',
  async () => {
    await walk.act('kill n1');
    walk.currentTime = 12;
    await walk.act('restart n1');
    follow();
    addEventListener('scroll', () => requestAnimationFrame(follow), { passive: true });
    addEventListener('resize', follow);
  },
  { once: true },
);
