import random

import pandas as pd
import pytest

import taskswarm

PRICES = pd.DataFrame({"price_per_answer": [0.01, 0.1]}, index=["small", "large"])


def record():
    """The small model is good at level 1, and at tasks about invoices."""
    draw = random.Random(1)
    rows = []
    for task in range(300):
        level = draw.choice([1, 2, None])
        word = draw.choice(["Invoice", "Kündigung", "契約"])
        text = " ".join([word, *draw.choices("abcdefgh", k=draw.randint(3, 9))])
        chance = 0.1 + 0.4 * (level == 1) + 0.5 * (word == "Invoice")
        rows.append((task, level, text, int(draw.random() < chance), int(draw.random() < 0.9)))
    return pd.DataFrame(rows, columns=["task", "level", "prompt", "small", "large"])


def test_a_script_that_follows_the_rule_gets_its_score_and_price():
    table = record()
    run = taskswarm.run(table, prices=PRICES, budget=0.05, set={"outcomes.learnFrom": 150})

    rule = run.rule()
    unseen = [table.loc[int(name)] for name in run.tasks.task_name]
    asked = [(row, rule.models_for(row.task, row)[0]) for row in unseen]

    assert rule.fields == ["level", "prompt"]
    assert sum(row[model] for row, model in asked) / 150 == run.metrics["outcomes.rule.correct.share"]
    price = sum(PRICES.price_per_answer[model] for _, model in asked) / 150
    assert price == pytest.approx(run.metrics["outcomes.rule.cost.per.task.usd"], abs=1e-12)


def test_a_bid_function_routes_by_the_description_and_the_tasks_have_their_outcomes():
    table = record()
    calls = []

    def by_word(call):
        calls.append(call)
        return 0 if ("Invoice" in call.description["prompt"]) == (call.agent == "small") else 1

    scenario = {"kind": "serving", "name": "desk", "duration": "1h", "outcomes": {"table": table}}
    tasks = taskswarm.run(scenario, prices=PRICES, bid=by_word).tasks

    rows = table.loc[tasks.task_name.astype(int)]
    is_small = rows.prompt.str.contains("Invoice")
    assert list(tasks.right) == list(rows.small.where(is_small, rows.large) == 1)
    assert list(tasks.usd) == list(is_small.map({True: 0.01, False: 0.1}))
    assert all(call.price == pytest.approx(PRICES.price_per_answer[call.agent]) for call in calls)
    assert all(call.cost == pytest.approx(1 - call.chance) for call in calls)
