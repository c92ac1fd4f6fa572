import { button, create } from '../common/dom';
import { messagesOf } from '../run/loader';
import { addressOf, type Choice, type Choices, program, type Scenario, type Slider } from './startbackend';
import type { Thumbnails } from './thumbnail';

/** The dialog in which a scenario is changed and run. */
export class Launcher {
  private readonly title = create('h2', { id: 'launcher-title' });
  private readonly about = create('div');
  private readonly controls = create('div', { class: 'choices' });
  private readonly command = create('code');
  private readonly problem = create('p', { role: 'alert' });
  private readonly start = create('button', { class: 'primary', autofocus: true }, 'Run');
  private readonly dialog = create('dialog', { id: 'launcher', 'aria-labelledby': 'launcher-title' });
  private scenario = '';
  private choice: Choice = {};
  /** Counts questions, so that a late answer to an earlier one is dropped. */
  private asked = 0;

  constructor(private readonly thumbnails: Thumbnails) {
    const close = button('✕', () => this.dialog.close(), { class: 'icon', 'aria-label': 'Close' });
    const told = create('div', {}, create('small', {}, 'The same run in a terminal:'), this.command, this.problem);
    const submit = (event: Event) => {
      event.preventDefault();
      void this.run();
    };
    this.dialog.append(
      create('header', {}, this.title, close),
      create('form', { submit }, this.about, this.controls, create('footer', {}, told, this.start)));
    this.dialog.addEventListener('mousedown', ({ target }) => target === this.dialog && this.dialog.close());
    this.dialog.addEventListener('close', () => {
      this.asked++;
      this.thumbnails.showOnly(null);
    });
    document.body.append(this.dialog);
  }

  open({ name, description }: Scenario): void {
    [this.scenario, this.choice] = [name, {}];
    this.title.textContent = name;
    this.about.replaceChildren(this.thumbnails.create(name), create('p', {}, description));
    this.controls.replaceChildren(create('p', {}, 'Finding out what can be changed…'));
    this.command.textContent = this.problem.textContent = '';
    this.thumbnails.showOnly(this.dialog);
    this.dialog.showModal();
    void this.ask(program.choices(name), (choices) => {
      this.controls.replaceChildren(
        ...choices.sliders.flatMap((slider) => this.slider(slider)), ...this.strategy(choices), ...this.seed(choices));
      this.change({});
    }, () => this.controls.replaceChildren());
  }

  private slider({ name, label, steps, own }: Slider): Node[] {
    const id = `choice-${name}`;
    const input = create('input', { id, type: 'range', min: 0, max: steps.length - 1, value: own });
    const value = create('output', { for: id });
    const show = () => {
      value.textContent = input.ariaValueText = steps[input.valueAsNumber]!.text;
      value.classList.toggle('changed', input.valueAsNumber !== own);
    };
    input.addEventListener('input', show);
    input.addEventListener('change', () => this.change({ sliders: { ...this.choice.sliders, [name]: value.value } }));
    show();
    return [create('label', { for: id }, label), input, value];
  }

  private strategy({ strategies, strategy: own }: Choices): Node[] {
    const id = 'choice-strategy';
    const select = create(
      'select', { id }, ...strategies.map(({ name }) => create('option', { selected: name === own }, name)));
    const note = create('p', {}, strategies[select.selectedIndex]?.description ?? '');
    select.addEventListener('change', () => {
      note.textContent = strategies[select.selectedIndex]!.description;
      this.change({ strategy: select.value });
    });
    return strategies.length < 2 ? [] : [create('label', { for: id }, 'strategy'), select, note];
  }

  private seed({ seed }: Choices): Node[] {
    const id = 'choice-seed';
    const input = create('input', { id, type: 'text', inputmode: 'numeric', maxlength: 20, value: seed });
    input.addEventListener('input', () => this.change({ seed: input.value.trim() }));
    return [
      create('label', { for: id }, 'seed'), input, create('p', {}, 'another number gives other random events'),
    ];
  }

  private change(change: Choice): void {
    this.choice = { ...this.choice, ...change };
    void this.ask(program.command(this.scenario, this.choice), ({ command }) => (this.command.textContent = command));
  }

  private async run(): Promise<void> {
    this.start.disabled = this.controls.inert = true;
    await this.ask(program.run(this.scenario, this.choice), ({ id }) => {
      this.dialog.close();
      location.assign(addressOf(id));
    });
    this.start.disabled = this.controls.inert = false;
  }

  private async ask<T>(question: Promise<T>, answered: (answer: T) => void, refused?: () => void): Promise<void> {
    const asked = ++this.asked;
    const [result] = await Promise.allSettled([question]);
    if (asked === this.asked) {
      this.problem.textContent = result.status === 'rejected' ? messagesOf(result.reason).join('\n') : '';
      result.status === 'fulfilled' ? answered(result.value) : refused?.();
    }
  }
}
