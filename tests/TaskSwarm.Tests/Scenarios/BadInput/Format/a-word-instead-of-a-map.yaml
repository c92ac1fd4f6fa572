patrol
